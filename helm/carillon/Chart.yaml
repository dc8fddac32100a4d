apiVersion: v2
name: carillon
description: A clustered MQTT broker with durable, replicated sessions and messages
type: application
# Both are copied from pom.xml by VersionTest.
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.30.0-0"
keywords: [mqtt, broker, iot, messaging]
