"""Paho Python 1.6 or 2 for `apps --reconnects`: URL VERSION CLIENT_ID TOPIC"""

import sys
from urllib.parse import urlsplit

import paho.mqtt.client as mqtt

url, version, client_id, topic = sys.argv[1:]
address = urlsplit(url)
api = [mqtt.CallbackAPIVersion.VERSION2] if hasattr(mqtt, "CallbackAPIVersion") else []
transport = "websockets" if address.scheme == "ws" else "tcp"
client = mqtt.Client(*api, client_id=client_id, protocol=int(version), transport=transport)
client.on_connect = lambda *_: client.subscribe(topic)
client.on_message = lambda _client, _data, message: print(message.payload.decode(), flush=True)
client.connect(address.hostname, address.port)
client.loop_forever()
