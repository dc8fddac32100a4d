"""MQTT clients that run in a pod and record what the broker acknowledged."""
