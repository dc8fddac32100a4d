# All keys are in /usr/lib/carillon/conf/carillon.yaml. After a change:
#   sudo carillon --config /etc/carillon/carillon.yaml --check && sudo systemctl restart carillon
node:
  dataDir: /var/lib/carillon

# The broker listens on loopback only. This writes a configuration for remote devices, with TLS and authentication:
#   sudo carillon init HOST
