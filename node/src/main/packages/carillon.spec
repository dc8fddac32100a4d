# The files are ready: nothing is stripped, repacked or searched for what it needs.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio

Name: carillon
Version: %{carillon_version}
Release: 1
Summary: Clustered MQTT broker
License: Apache-2.0
AutoReqProv: no
Requires: libc.so.6()(64bit), libstdc++.so.6()(64bit), libz.so.1()(64bit), /usr/bin/sed, /usr/bin/locale
Requires(post): /usr/sbin/useradd

%description
Speaks MQTT 3.1, 3.1.1 and 5.0 over TCP, TLS and WebSocket, and MQTT-SN.
Acknowledged messages are durable. Includes a Java runtime.

%install
cp -a %{carillon_root}/. %{buildroot}

# A node needs its own jars to stop in good order, so an upgrade stops it first.
%pre
if [ -d /run/systemd/system ] && systemctl is-active carillon.service | grep -q ^activ; then
    touch /run/carillon-was-running
    systemctl stop carillon.service
fi

%post
/usr/lib/carillon/lib/set-up
[ ! -d /run/systemd/system ] || systemctl daemon-reload

%preun
rm -f /usr/lib/carillon/lib/*.aot
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
    systemctl --quiet disable --now carillon.service
fi

%posttrans
if [ -e /run/carillon-was-running ]; then
    rm /run/carillon-was-running
    systemctl --no-block start carillon.service
fi

%files
%dir /etc/carillon
%config(noreplace) /etc/carillon/carillon.yaml
/usr/bin/*
/usr/lib/carillon
/usr/lib/systemd/system/carillon.service
/usr/share/bash-completion/completions/carillonctl
/usr/share/doc/carillon
/usr/share/man/man1/*
