# Alerts about messages: those that are lost, refused or late.
groups:
  - name: carillon-messages
    rules:
      - alert: CarillonMessagesDropped
        expr: sum by (job, node, cause) (rate(carillon_dropped_total{cause!~"expired|offline-qos0"}[5m])) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} drops messages: {{ $labels.cause }}"
          description: "{{ $value | humanize }} messages a second do not reach a subscriber, for {{ $labels.cause }}."
          runbook: >-
            queue-full: a durable session is away or too slow; see carillon_queue_messages and mqtt.queue. slow-reader: clients
            do not read their QoS 0 messages fast enough. too-large: a client takes only smaller packets. no-leader-qos0:
            a shard had no leader. not-allowed: clients subscribe to what the access rules no longer allow them; disconnect them.
            poison-topic: subscribers disconnect on a control character in a topic; the log names its publisher.

      - alert: CarillonMessagesRefused
        expr: sum by (job, node) (rate(carillon_publishes_refused_total{cause="not-stored"}[5m])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} can't store messages"
          description: "{{ $value | humanize }} messages a second are refused since they can't be stored."
          runbook: "The disk is full or has failed, or too much waits for it: see carillon_disk_free_bytes, carillon_store_failed and carillon_log_uncommitted_bytes."

      - alert: CarillonAcknowledgementsSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, node, le) (rate(carillon_acknowledgement_seconds_bucket[10m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Publishers of {{ $labels.node }} wait for acknowledgements"
          description: "One in a hundred QoS 1 and 2 messages waits longer than {{ $value | humanizeDuration }} for its acknowledgement."
          runbook: >-
            An acknowledgement waits for the disk and, in a cluster, for a majority of replicas: compare
            carillon_log_sync_seconds and carillon_peer_round_trip_seconds of the nodes.

      - alert: CarillonQueuesGrow
        expr: >-
          deriv(carillon_queue_bytes[1h]) > 0
          and predict_linear(carillon_queue_bytes[1h], 86400) > carillon_disk_free_bytes - carillon_disk_free_min_bytes
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Queues of {{ $labels.node }} will fill the disk"
          description: "As durable sessions' queues have grown within the last hour, they take {{ $value | humanize1024 }}B in a day: more than is free."
          runbook: >-
            Find the sessions whose clients are away for good and end them, or bound what they may keep: mqtt.queue,
            mqtt.sessionExpiryMax.

      - alert: CarillonSinkBehind
        expr: max by (job, sink) (carillon_sink_oldest_age_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Sink {{ $labels.sink }} does not pass messages on"
          description: "Its oldest message has waited for {{ $value | humanizeDuration }}."
          runbook: >-
            carillonctl sink list says why: the target is away or too slow, or the sink is paused. Nothing is lost until its queue
            is full; see carillon_sink_waiting_bytes and sinks.NAME.queue.

      - alert: CarillonSinkMissesMessages
        expr: sum by (job, sink) (increase(carillon_sink_dead_letters_total[10m]) + increase(carillon_sink_dropped_total[10m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Messages do not reach the target of sink {{ $labels.sink }}"
          description: "{{ $value | humanize }} were rejected, or dropped at a full queue, in ten minutes."
          runbook: "carillonctl sink show tells which. carillonctl sink dead-letters list shows the target's reasons."

      - alert: CarillonSinkHasDeadLetters
        expr: sum by (job, sink) (carillon_sink_dead_letter_queue_messages) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The dead-letter queue of sink {{ $labels.sink }} is not empty"
          description: "It holds {{ $value | humanize }} messages. When it is full, the sink stops or drops rejected messages (whenFull)."
          runbook: "carillonctl sink dead-letters list shows the reasons. Fix the cause and replay the messages, or purge them."
