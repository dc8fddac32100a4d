title: Overview
help: Health, traffic, latency and resource usage.
rows:
  - title: Now
    panels:
      - stat: Nodes ready
        help: Nodes that serve clients. For any other node, /health/ready reports the cause.
        query: sum(carillon_ready{$on}) or 0 * count(up{job="$job"})
        steps: {0: red, 1: green}
      - stat: Alerts
        help: Firing Carillon alerts. Each has a runbook.
        query: count(ALERTS{job="$job",alertstate="firing",alertname=~"Carillon.+"}) or 0 * count(carillon_build_info{job="$job"})
        steps: {0: green, 1: red}
      - stat: Clients
        help: Connected clients.
        query: sum(carillon_clients_connected{$on})
      - stat: Published
        help: Messages from clients.
        unit: mps
        query: sum(rate(carillon_publishes_total{$on,direction="received"}[$__rate_interval])) and on () carillon_ready{$on}
      - stat: Delivered
        help: Messages to clients, counted once per subscriber.
        unit: mps
        query: sum(rate(carillon_publishes_total{$on,direction="sent"}[$__rate_interval])) and on () carillon_ready{$on}
      - stat: Dropped
        help: Lost messages, excluding expiry, ACL filtering and QoS 0 for offline sessions. The Failures dashboard shows the causes.
        unit: mps
        query: sum(rate(carillon_dropped_total{$on,cause!~"expired|offline-qos0|not-allowed"}[$__rate_interval])) and on () carillon_ready{$on}
        steps: {0: green, 0.001: orange}
  - title: Traffic
    panels:
      - timeseries: Messages
        help: PUBLISH packets from and to clients of all nodes shown.
        unit: mps
        query: sum by (direction) (rate(carillon_publishes_total{$on}[$__rate_interval]))
        legend: "{{direction}}"
      - timeseries: Bytes
        help: MQTT traffic from and to clients, excluding TLS overhead.
        unit: Bps
        query: sum by (direction) (rate(carillon_bytes_total{$on}[$__rate_interval]))
        legend: "{{direction}}"
      - timeseries: Clients by node
        help: Connected clients.
        query: carillon_clients_connected{$on}
        legend: "{{node}}"
  - title: Latency
    panels:
      - timeseries: Publish to acknowledgement
        help: Latency from PUBLISH to PUBACK or PUBREC, including fsync and replication.
        unit: s
        queries:
          median: histogram_quantile(0.5, sum by (le) (rate(carillon_acknowledgement_seconds_bucket{$on}[$__rate_interval])))
          99 %: histogram_quantile(0.99, sum by (le) (rate(carillon_acknowledgement_seconds_bucket{$on}[$__rate_interval])))
      - timeseries: Publish to delivery
        help: Latency to connected subscribers on any node, including queueing.
        unit: s
        queries:
          median: histogram_quantile(0.5, sum by (le) (rate(carillon_delivery_seconds_bucket{$on}[$__rate_interval])))
          99 %: histogram_quantile(0.99, sum by (le) (rate(carillon_delivery_seconds_bucket{$on}[$__rate_interval])))
      - timeseries: Event loop delay
        help: How long tasks wait to run. This is the earliest sign of overload.
        unit: s
        query: sum by (node, loop) (rate(carillon_loop_delay_seconds_sum{$on}[$__rate_interval])) / sum by (node, loop) (rate(carillon_loop_delay_seconds_count{$on}[$__rate_interval]))
        legend: "{{node}} {{loop}}"
  - title: Processes
    panels:
      - timeseries: CPU
        help: Each node's share of its machine's CPU.
        unit: percentunit
        query: process_cpu_usage{$on}
        legend: "{{node}}"
      - timeseries: Heap
        help: JVM heap in use.
        unit: bytes
        query: sum by (node) (jvm_memory_used_bytes{$on,area="heap"})
        legend: "{{node}}"
      - timeseries: Garbage collection
        help: Share of time spent in garbage collection. Above 20 % the heap is too small.
        unit: percentunit
        query: jvm_gc_overhead{$on}
        legend: "{{node}}"
      - timeseries: Network buffers
        help: Off-heap memory for inbound and outbound client data.
        unit: bytes
        query: sum by (node) (carillon_buffer_bytes{$on})
        legend: "{{node}}"
      - timeseries: File descriptors
        help: Share of the open file limit in use. Each connection needs one file descriptor.
        unit: percentunit
        query: process_files_open_files{$on} / process_files_max_files{$on}
        legend: "{{node}}"
      - table: Nodes
        help: Version and uptime of each node.
        columns:
          Version: {query: "carillon_build_info{$on}", label: version}
          Uptime: {query: "process_uptime_seconds{$on}", unit: s}
          Connections: {query: "carillon_connections{$on}", unit: short}
