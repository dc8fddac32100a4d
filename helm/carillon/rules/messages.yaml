# Alerts for dropped, rejected and delayed messages.
groups:
  - name: carillon-messages
    rules:
      - alert: CarillonMessagesDropped
        expr: sum by (job, node, cause) (rate(carillon_dropped_total{cause!~"expired|offline-qos0"}[5m])) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is dropping messages: {{ $labels.cause }}"
          description: "{{ $value | humanize }} messages per second are not delivered to a subscriber. Cause: {{ $labels.cause }}."
          runbook: >-
            queue-full: a client with a durable session is offline or too slow; see carillon_queue_messages and
            mqtt.queue. slow-reader: slow consumers are losing QoS 0 messages. too-large: a message exceeds a client's
            Maximum Packet Size. no-leader-qos0: a shard had no leader. not-allowed: the ACL no longer permits existing
            subscriptions; disconnect those clients. poison-topic: subscribers disconnect on a control character in a
            topic; the log names its publisher.

      - alert: CarillonMessagesRefused
        expr: sum by (job, node) (rate(carillon_publishes_refused_total{cause="not-stored"}[5m])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} can't store messages"
          description: "{{ $value | humanize }} messages per second are rejected because they cannot be stored."
          runbook: "The disk is full, has failed or is overloaded: see carillon_disk_free_bytes, carillon_store_failed and carillon_log_uncommitted_bytes."

      - alert: CarillonAcknowledgementsSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, node, le) (rate(carillon_acknowledgement_seconds_bucket[10m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "High acknowledgement latency on {{ $labels.node }}"
          description: "The p99 acknowledgement latency of QoS 1 and 2 messages is {{ $value | humanizeDuration }}."
          runbook: >-
            An acknowledgement requires a disk sync and, in a cluster, a quorum of replicas. Compare
            carillon_log_sync_seconds and carillon_peer_round_trip_seconds across nodes.

      - alert: CarillonQueuesGrow
        expr: >-
          deriv(carillon_queue_bytes[1h]) > 0
          and predict_linear(carillon_queue_bytes[1h], 86400) > carillon_disk_free_bytes - carillon_disk_free_min_bytes
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Queues of {{ $labels.node }} will fill the disk"
          description: "At the last hour's growth rate, session queues will need {{ $value | humanize1024 }}B in a day, which exceeds the free space."
          runbook: >-
            Find abandoned sessions with `carillonctl session list --state offline --sort bytes` and delete them, or
            lower the limits in mqtt.queue and mqtt.sessionExpiryMax.

      - alert: CarillonSinkBehind
        expr: max by (job, sink) (carillon_sink_oldest_age_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Sink {{ $labels.sink }} is lagging"
          description: "Its oldest message has been queued for {{ $value | humanizeDuration }}."
          runbook: >-
            `carillonctl sink list` shows the cause: the target is unavailable or too slow, or the sink is paused.
            Nothing is lost until the queue is full; see carillon_sink_waiting_bytes and sinks.NAME.queue.

      - alert: CarillonSinkMissesMessages
        expr: sum by (job, sink) (increase(carillon_sink_dead_letters_total[10m]) + increase(carillon_sink_dropped_total[10m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Messages do not reach the target of sink {{ $labels.sink }}"
          description: "{{ $value | humanize }} messages were rejected by the target or dropped at a full queue in ten minutes."
          runbook: "carillonctl sink show has both counts. carillonctl sink dead-letters list shows the target's reasons."

      - alert: CarillonSinkHasDeadLetters
        expr: sum by (job, sink) (carillon_sink_dead_letter_queue_messages) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The dead-letter queue of sink {{ $labels.sink }} is not empty"
          description: "It holds {{ $value | humanize }} messages. When it is full, the sink stops or drops rejected messages (whenFull)."
          runbook: "carillonctl sink dead-letters list shows the reasons. Fix the cause and replay the messages, or purge them."

      - alert: CarillonWorkQueueStalled
        expr: >-
          max by (job, queue) (carillon_work_queue_oldest_age_seconds) > 600
          unless sum by (job, queue) (increase(carillon_work_queue_acknowledged_total[10m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Work queue {{ $labels.queue }} is stalled"
          description: "No worker is acknowledging messages, and the oldest has been queued for {{ $value | humanizeDuration }}."
          runbook: "carillonctl work-queue list shows the workers and the backlog. A full queue rejects its publishers' messages."

      - alert: CarillonWorkQueueHasDeadLetters
        expr: max by (job, queue) (carillon_work_queue_dead_letters) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Work queue {{ $labels.queue }} has dead letters"
          description: "{{ $value | humanize }} messages were rejected by a worker or reached maxDeliveries."
          runbook: "Fix the workers, then run carillonctl work-queue replay. A full dead-letter queue blocks the work queue."
