"""TLS between nodes and on the admin API."""

from ..fixture import Fixture
from ..shell import require

SELF_SIGNED = "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -x509 -days 2"


def same_pem(text: str, other: str) -> bool:
    return "".join(text.split()) == "".join(other.split())


def all_present_certificate(f: Fixture) -> bool:
    """Whether each node presents tls.crt in a handshake on its peer port."""
    expected = (f.shell.work / "tls.crt").read_text()
    handshake = """sh -c 'keytool -printcert -rfc -sslserver "$POD_IP:7701"'"""
    return all(same_pem(f.release.execute(ordinal, handshake), expected) for ordinal in range(3))


def lost_secret(f: Fixture) -> None:
    """without the generated Secret an upgrade fails instead of disabling TLS"""
    secret = "secret carillon-node-tls-generated"
    data = f.release.get(secret)["data"]
    with f.replacing_pods(0):
        f.release.kubectl(f"delete {secret}")
        f.shell.rejects(f.release.upgrade_command(""), "carillon-node-tls-generated")
        f.follow("Restoring the generated Secret")
        f.release.upgrade("")
    require(f.release.get(secret)["data"] == data, "the restored Secret differs")


def rotate_ca(f: Fixture) -> None:
    """moves from the generated certificate to a new CA"""
    f.follow("Creating a CA")
    f.shell.rejects(f.release.upgrade_command("--set nodeTls.secretName=carillon-nodes-2"), "rotating-the-ca")
    f.follow("Rotating the CA")
    require(all_present_certificate(f), "a node still presents the old certificate")
    for ordinal in range(3):
        trusted = f.release.execute(ordinal, "cat /etc/carillon/nodes/ca.crt")
        require(same_pem(trusted, (f.shell.work / "ca.crt").read_text()), f"pod {ordinal} still trusts the old CA")


def renew_certificate(f: Fixture) -> None:
    """nodes reload a renewed certificate; needs rotate-ca"""
    with f.replacing_pods(0):
        f.follow("Renewing the certificate")
        f.shell.until("all nodes present the new certificate", lambda: all_present_certificate(f))
    # Established links prove nothing about the new certificate.
    f.release.kubectl("delete pod carillon-1")


def wrong_ca(f: Fixture) -> None:
    """a node with another CA reports the TLS failure; needs rotate-ca"""
    create = "create secret generic wrong-ca --from-file=ca.crt={},tls.crt={},tls.key={}"
    # The chart rejects another CA, so the Secret changes after the upgrade.
    f.release.kubectl(create.format("ca.crt", "tls.crt", "tls.key"))
    f.release.upgrade("--set updateStrategy.rollingUpdate.partition=2,nodeTls.secretName=wrong-ca")
    f.shell.run(f"{SELF_SIGNED} -subj /CN=wrong -keyout wrong.key -out wrong.crt")
    f.release.kubectl("delete secret wrong-ca")
    f.release.kubectl(create.format("wrong.crt", "wrong.crt", "wrong.key"))
    f.release.kubectl("delete pod carillon-2")
    f.shell.until("health names the TLS failure", lambda: "TLS" in f.release.execute(2, "health || true"))
    f.follow("Rollback")
    f.release.kubectl("delete secret wrong-ca")


def admin_tls(f: Fixture) -> None:
    """carillonctl works in a pod when the admin API has its own certificate"""
    name = "admin.example.org"
    f.shell.run(f"{SELF_SIGNED} -subj /CN={name} -addext subjectAltName=DNS:{name} -keyout admin.key -out admin.crt")
    f.release.kubectl("create secret tls admin-tls --cert admin.crt --key admin.key")
    with f.replacing_pods(3):
        f.release.upgrade(
            "--set config.admin.tls.certificate=/etc/admin/tls.crt,config.admin.tls.privateKey=/etc/admin/tls.key"
            " --set 'extraVolumes[0].name=admin,extraVolumes[0].secret.secretName=admin-tls'"
            " --set 'extraVolumeMounts[0].name=admin,extraVolumeMounts[0].mountPath=/etc/admin'"
        )
    f.follow("Health")
    if f.release.get("cronjob carillon-backup"):
        f.follow("Backing up now")
