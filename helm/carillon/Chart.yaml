apiVersion: v2
name: carillon
description: A clustered MQTT broker with durable, replicated sessions and messages
type: application
version: 0.1.0
# The release that the chart belongs to: a test compares it with the broker's own.
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [mqtt, broker, iot, messaging]
