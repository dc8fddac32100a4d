# Bind addresses and data directory for a container. All other keys keep their defaults, which are listed in
# /opt/carillon/conf/carillon.yaml. Each is also an environment variable, such as CARILLON_AUTH_ALLOWANONYMOUS.
node:
  dataDir: /var/lib/carillon
listeners:
  tcp:
    type: mqtt
    bind: 0.0.0.0:1883
  websocket:
    type: ws
    bind: 0.0.0.0:8083
http:
  bind: 0.0.0.0:9464
