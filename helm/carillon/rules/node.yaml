# Node alerts. `runbook` gives the first steps; docs/monitoring.md has more for each alert.
groups:
  - name: carillon-node
    rules:
      - alert: CarillonNodeDown
        expr: up == 0 and on (job, instance) last_over_time(carillon_build_info[1h])
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: "Prometheus has failed to scrape {{ $labels.instance }} for two minutes. The node was up within the last hour."
          runbook: >-
            Check whether the process is running and read its last log lines. In a three-node cluster its clients and
            shards have failed over: restart it before another node fails. If its disk is lost, start it with the same
            node.name and an empty node.dataDir to rebuild its replicas. If it is permanently lost, run `carillonctl
            node remove NAME`.

      - alert: CarillonNodeNotReady
        expr: carillon_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} is not ready"
          description: "{{ $labels.node }} has failed its readiness check for five minutes."
          runbook: >-
            `curl http://NODE:9464/health/ready` reports the cause. No quorum: see CarillonNoMajority. Failed store: see
            CarillonStoreFailed. "may be stopped for good": the node has been decommissioned; stop it.

      - alert: CarillonLoopsLate
        expr: >-
          histogram_quantile(0.9, sum by (job, node, loop, le) (rate(carillon_loop_delay_seconds_bucket[10m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "High event loop delay on {{ $labels.node }}"
          description: "Tasks wait {{ $value | humanizeDuration }} on the {{ $labels.loop }} loops of {{ $labels.node }}, which delays every message."
          runbook: >-
            Check the node's process_cpu_usage and jvm_gc_overhead. If the CPU is saturated, add cores or move clients
            to other nodes. If only the shard loops are delayed, the disk is slow: see CarillonDiskSlow.

      - alert: CarillonOverloaded
        expr: carillon_overload > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} is overloaded and rejects new clients"
          description: "{{ $labels.node }} has been overloaded for two minutes (level 1 rejects new clients, level 2 also pauses publishers)."
          runbook: >-
            The log shows whether event loop delay or heap usage is the cause. Find the busiest clients and topics with
            `carillonctl top`, then ban flooding clients or set mqtt.publishRate. Otherwise add CPU, heap or another
            node.

      - alert: CarillonMemoryShort
        expr: jvm_gc_overhead > 0.2 and on (job, instance) carillon_build_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has too little heap"
          description: "{{ $labels.node }} spends {{ $value | humanizePercentage }} of its time on garbage collection."
          runbook: >-
            Increase the heap with CARILLON_JAVA_OPTS=-Xmx4g, or raise the container's memory limit. Check
            carillon_connections, carillon_subscriptions and carillon_routes_bytes for growth.

      - alert: CarillonBuffersShort
        expr: carillon_buffer_bytes{memory="direct"} / ignoring (memory) carillon_buffer_max_bytes > 0.75
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has nearly used up its network buffers"
          description: "Network buffers are at {{ $value | humanizePercentage }} of their limit. QoS 0 messages to slow consumers are dropped."
          runbook: >-
            Many clients are slow consumers. Check carillon_dropped_total{cause="slow-reader"}; lower
            mqtt.outbound.maxBytes, or raise -XX:MaxDirectMemorySize.

      - alert: CarillonFilesShort
        expr: process_files_open_files / process_files_max_files > 0.85 and on (job, instance) carillon_build_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is running out of file descriptors"
          description: "{{ $value | humanizePercentage }} of the open file limit is in use. Each connection needs one file descriptor."
          runbook: "Raise `ulimit -n` (LimitNOFILE of the service) and restart the node, or spread the clients over more nodes."

      - alert: CarillonConnectionsRefused
        expr: >-
          rate(carillon_connections_over_limit_total[5m]) > 0 or rate(carillon_accept_failures_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is rejecting connections"
          description: "{{ $labels.node }} is at a connection limit and rejects {{ $value | humanize }} connections per second."
          runbook: "Compare carillon_connections with the configured limits and `ulimit -n`. The log names the limit that was reached."

      - alert: CarillonPasswordsGuessed
        expr: rate(carillon_logins_total{outcome="held-off"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Possible brute-force attack on {{ $labels.node }}"
          description: "{{ $labels.node }} has rate-limited {{ $value | humanize }} logins per second for ten minutes after repeated wrong passwords."
          runbook: >-
            The log names the users and addresses. If a device has an outdated password, update it. Otherwise ban the
            source with `carillonctl ban add --network`.

      - alert: CarillonCertificateEnds
        expr: carillon_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.node }} expires soon"
          description: "A certificate or CA expires in {{ $value | humanizeDuration }}; TLS handshakes that use it will then fail."
          runbook: "carillon_tls_expiry_timestamp_seconds shows which one. Replace its files; the node reloads them."

      - alert: CarillonFault
        expr: increase(carillon_loop_failures_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Internal errors on {{ $labels.node }}"
          description: "{{ $value | humanize }} tasks failed in 15 minutes. Each failure affected one client or command."
          runbook: "The log has an ERROR with a stack trace for each. Report it with the version in carillon_build_info."

      - alert: CarillonClockWrong
        expr: abs(carillon_clock_ahead_seconds) >= 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Clock skew on {{ $labels.node }}"
          description: "The system clock of {{ $labels.node }} differs from cluster time by {{ $value }} s."
          runbook: >-
            Check NTP on all nodes (`timedatectl`, `chronyc tracking`). Session and message expiry use cluster time and
            are unaffected; certificates, tokens and logs use the system clock.
