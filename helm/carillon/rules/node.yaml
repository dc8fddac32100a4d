# Alerts about single nodes. `runbook` says what to do first.
groups:
  - name: carillon-node
    rules:
      - alert: CarillonNodeDown
        expr: up == 0 and on (job, instance) last_over_time(carillon_build_info[1h])
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Prometheus has not reached the metrics of {{ $labels.instance }} for two minutes; it did within the last hour."
          runbook: >-
            Look whether the process runs and what it logged last. In a cluster of three the others have taken its
            clients and shards over: start it again before another one fails. If its disk is lost, start it with the same
            node.name and an empty node.dataDir, and it is filled anew. If it won't come back, write its name into the
            file `gone` in the data directory of another node.

      - alert: CarillonNodeNotReady
        expr: carillon_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} serves no clients"
          description: "{{ $labels.node }} has said for five minutes that it is not ready."
          runbook: >-
            `curl http://NODE:9464/health/ready` says why, in words. No majority: see CarillonNoMajority. The store has
            failed: see CarillonStoreFailed. "may be stopped for good": the file `leave` asked for that; stop it.

      - alert: CarillonLoopsLate
        expr: >-
          histogram_quantile(0.9, sum by (job, node, loop, le) (rate(carillon_loop_delay_seconds_bucket[10m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is too busy"
          description: "Tasks wait {{ $value | humanizeDuration }} for the {{ $labels.loop }} loops of {{ $labels.node }}; every message waits as long."
          runbook: >-
            Look at process_cpu_usage and jvm_gc_overhead of the node. With all processors busy, move clients to other nodes
            or give it more. If only the shard loops are late, the disk is slow: see CarillonDiskSlow.

      - alert: CarillonOverloaded
        expr: carillon_overload > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} refuses new clients"
          description: "{{ $labels.node }} has been overloaded for two minutes (1: it refuses clients, 2: it reads nothing from publishers either)."
          runbook: >-
            Its log says whether event loops or the heap are the cause. `carillonctl top` names the busiest clients and topics: ban who
            floods, or limit all by mqtt.publishRate. Else give the node more processors or heap, or the cluster another node.

      - alert: CarillonMemoryShort
        expr: jvm_gc_overhead > 0.2 and on (job, instance) carillon_build_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has too little heap"
          description: "{{ $labels.node }} spends {{ $value | humanizePercentage }} of its time on garbage collection."
          runbook: >-
            Give Java more: CARILLON_JAVA_OPTS=-Xmx4g, or more memory to the container. Look at carillon_connections,
            carillon_subscriptions and carillon_routes_bytes for what has grown.

      - alert: CarillonBuffersShort
        expr: carillon_buffer_bytes{memory="direct"} / ignoring (memory) carillon_buffer_max_bytes > 0.75
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has nearly used up its network buffers"
          description: "Buffers take {{ $value | humanizePercentage }} of what they may; QoS 0 messages to clients that read slowly are dropped."
          runbook: >-
            Many clients do not read what they are sent. Look at carillon_dropped_total{cause="slow-reader"}; lower
            mqtt.outbound.maxBytes, or raise -XX:MaxDirectMemorySize.

      - alert: CarillonFilesShort
        expr: process_files_open_files / process_files_max_files > 0.85 and on (job, instance) carillon_build_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} can open few more connections"
          description: "{{ $value | humanizePercentage }} of the files that the process may open are; each connection is one."
          runbook: "Raise `ulimit -n` (LimitNOFILE of the service) and restart the node, or spread the clients over more nodes."

      - alert: CarillonConnectionsRefused
        expr: >-
          rate(carillon_connections_over_limit_total[5m]) > 0 or rate(carillon_accept_failures_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} refuses connections"
          description: "{{ $labels.node }} refuses {{ $value | humanize }} connections a second: it has as many as it may."
          runbook: "Compare carillon_connections with the limits of the listeners and with `ulimit -n`; the log names the one that was met."

      - alert: CarillonPasswordsGuessed
        expr: rate(carillon_logins_total{outcome="held-off"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Somebody guesses passwords at {{ $labels.node }}"
          description: "{{ $labels.node }} has held off {{ $value | humanize }} log-ins a second for ten minutes, after too many wrong passwords."
          runbook: >-
            Its log names users and addresses. A single device with an old password needs the new one; else ban where they come
            from: `carillonctl ban add --network`.

      - alert: CarillonCertificateEnds
        expr: carillon_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.node }} ends soon"
          description: "A certificate or CA expires in {{ $value | humanizeDuration }}; TLS handshakes that use it will then fail."
          runbook: "carillon_tls_expiry_timestamp_seconds shows which one. Replace its files; the node reloads them."

      - alert: CarillonFault
        expr: increase(carillon_loop_failures_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has met a fault of its own"
          description: "{{ $value | humanize }} tasks failed within 15 minutes; each has cost one client or command."
          runbook: "The log has an ERROR with a stack trace for each. Report it with the version in carillon_build_info."

      - alert: CarillonClockWrong
        expr: abs(carillon_clock_ahead_seconds) >= 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.node }} is wrong"
          description: "The clock of {{ $labels.node }} is {{ $value }} s from the time that the nodes have in common."
          runbook: >-
            Let NTP set the clocks of all nodes (`timedatectl`, `chronyc tracking`). Sessions and messages go by the common time and
            end when they should; certificates, tokens and logs go by the machine's clock.
