title: Clients and traffic
help: Connections, message rates, latency and session state.
rows:
  - title: Connections
    panels:
      - timeseries: Connections and clients
        help: A connection is a client once its CONNECT is accepted.
        queries:
          connections: sum(carillon_connections{$on})
          clients: sum(carillon_clients_connected{$on})
          with a durable session: sum(carillon_sessions_connected{$on})
      - timeseries: CONNECT
        help: Connection attempts by outcome.
        unit: cps
        query: sum by (outcome) (rate(carillon_connects_total{$on}[$__rate_interval]))
        legend: "{{outcome}}"
      - timeseries: Password logins
        help: Password checks by outcome. Many failures from few clients suggest a brute-force attack.
        unit: cps
        query: sum by (outcome) (rate(carillon_logins_total{$on}[$__rate_interval]))
        legend: "{{outcome}}"
      - timeseries: Disconnected by the broker
        help: taken-over means that another connection used the client ID; keep-alive means that the client timed out.
        unit: cps
        query: sum by (cause) (rate(carillon_disconnects_total{$on}[$__rate_interval]))
        legend: "{{cause}}"
      - timeseries: Rejected connections
        help: Connections that failed before CONNECT.
        unit: cps
        queries:
          connection limit: sum(rate(carillon_connections_over_limit_total{$on}[$__rate_interval]))
          rate limit: sum(rate(carillon_connections_over_rate_total{$on}[$__rate_interval]))
          no PROXY header: sum(rate(carillon_proxy_refusals_total{$on}[$__rate_interval]))
          accept errors: sum(rate(carillon_accept_failures_total{$on}[$__rate_interval]))
          TLS: sum(rate(carillon_tls_failures_total{$on}[$__rate_interval]))
          WebSocket: sum(rate(carillon_websocket_refusals_total{$on}[$__rate_interval]))
      - timeseries: Subscriptions
        help: All subscriptions, including shared subscriptions.
        queries:
          all: sum(carillon_subscriptions{$on})
          shared: sum(carillon_subscriptions_shared{$on})
      - timeseries: Backpressure
        help: How often publishers were paused because subscribers, disks or other nodes could not keep up.
        unit: cps
        query: sum by (node) (rate(carillon_publishers_paused_total{$on}[$__rate_interval]))
        legend: "{{node}}"
  - title: Messages
    panels:
      - timeseries: Published by QoS
        help: PUBLISH packets from clients.
        unit: mps
        stacked: true
        query: sum by (qos) (rate(carillon_publishes_total{$on,direction="received"}[$__rate_interval]))
        legend: QoS {{qos}}
      - timeseries: Delivered by QoS
        help: PUBLISH packets to clients.
        unit: mps
        stacked: true
        query: sum by (qos) (rate(carillon_publishes_total{$on,direction="sent"}[$__rate_interval]))
        legend: QoS {{qos}}
      - timeseries: Payload
        help: Payload bytes, excluding topics and headers.
        unit: Bps
        query: sum by (direction) (rate(carillon_publish_payload_bytes_total{$on}[$__rate_interval]))
        legend: "{{direction}}"
      - timeseries: Packets received
        help: MQTT packets of all types from clients.
        unit: pps
        query: sum by (type) (rate(carillon_packets_total{$on,direction="received"}[$__rate_interval])) > 0
        legend: "{{type}}"
      - timeseries: Packets sent
        help: MQTT packets of all types to clients.
        unit: pps
        query: sum by (type) (rate(carillon_packets_total{$on,direction="sent"}[$__rate_interval])) > 0
        legend: "{{type}}"
      - timeseries: Not delivered
        help: Messages that did not reach a subscriber, by cause. expired and offline-qos0 are normal.
        unit: mps
        query: sum by (cause) (rate(carillon_dropped_total{$on}[$__rate_interval]))
        legend: "{{cause}}"
      - timeseries: Rejected
        help: Rejected messages and subscriptions, and discarded duplicates.
        unit: mps
        queries:
          "message: {{cause}}": sum by (cause) (rate(carillon_publishes_refused_total{$on}[$__rate_interval]))
          "subscription: {{cause}}": sum by (cause) (rate(carillon_subscriptions_refused_total{$on}[$__rate_interval]))
          repeated: sum(rate(carillon_publishes_duplicate_total{$on}[$__rate_interval]))
      - heatmap: Publish to delivery
        help: Latency distribution for connected subscribers on any node.
        unit: s
        query: sum by (le) (increase(carillon_delivery_seconds_bucket{$on}[$__rate_interval]))
      - heatmap: Publish to acknowledgement
        help: Latency distribution from PUBLISH to PUBACK or PUBREC.
        unit: s
        query: sum by (le) (increase(carillon_acknowledgement_seconds_bucket{$on}[$__rate_interval]))
  - title: Stored state
    panels:
      - timeseries: Durable sessions
        help: Persistent sessions, connected or offline.
        queries:
          all: sum(carillon_sessions{$on})
          connected: sum(carillon_sessions_connected{$on})
      - timeseries: Queues
        help: Messages queued for durable sessions.
        query: sum by (node) (carillon_queue_messages{$on})
        legend: "{{node}}"
      - timeseries: Oldest queued message
        help: Age of the oldest queued message. It grows while a client is offline.
        unit: s
        query: max by (node) (carillon_queue_oldest_seconds{$on})
        legend: "{{node}}"
      - timeseries: In flight
        help: QoS 1 and 2 messages that clients were sent and have not acknowledged.
        query: sum by (session) (carillon_in_flight_messages{$on})
        legend: "{{session}} sessions"
      - timeseries: Retained messages
        help: Last messages of topics, kept for new subscribers.
        query: sum(carillon_retained_messages{$on})
        legend: retained
      - timeseries: Sessions and wills
        help: Expired sessions, those deleted at the session limit, and published last will messages.
        unit: cps
        queries:
          sessions expired: sum(rate(carillon_sessions_expired_total{$on}[$__rate_interval]))
          sessions displaced: sum(rate(carillon_sessions_displaced_total{$on}[$__rate_interval]))
          wills: sum(rate(carillon_wills_total{$on}[$__rate_interval]))
