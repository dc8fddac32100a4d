# Alerts about disks and the store.
groups:
  - name: carillon-storage
    rules:
      - alert: CarillonStoreFailed
        expr: carillon_store_failed == 1
        labels:
          severity: critical
        annotations:
          summary: "The store of {{ $labels.node }} has failed"
          description: "A disk write failed on {{ $labels.node }}. The node stores nothing until its disk accepts writes again."
          panel: Storage / Failed stores
          runbook: >-
            The log names the error. Free space or repair the disk; the node then reopens its store automatically.

      - alert: CarillonStoreCorrupt
        expr: carillon_store_corrupt == 1
        labels:
          severity: critical
        annotations:
          summary: "Corrupt data on {{ $labels.node }}"
          description: "{{ $labels.node }} has found corrupt data in its store, or was just rebuilt because of it."
          panel: Storage / Failed stores
          runbook: >-
            The log names the file; check the disk. A healthy quorum rebuilds the node automatically.
            Without one, restore a backup.

      - alert: CarillonDiskFull
        expr: carillon_disk_free_bytes < carillon_disk_free_min_bytes
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.node }} is full"
          description: "Only {{ $value | humanize1024 }}B are free on {{ $labels.node }} (storage.diskFreeMin). Messages are rejected unless a quorum has space."
          panel: Storage / Free disk
          runbook: >-
            Free space or enlarge the disk; the node resumes automatically. carillon_store_bytes shows the broker's disk
            usage, and `carillonctl session list --sort bytes` the largest queues.

      - alert: CarillonDiskFills
        expr: >-
          predict_linear(carillon_disk_free_bytes[6h], 86400) < carillon_disk_free_min_bytes
          and carillon_disk_free_bytes >= carillon_disk_free_min_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.node }} will be full within a day"
          description: "At the growth rate of the last six hours, {{ $labels.node }} will start rejecting messages within a day."
          panel: Storage / Free disk
          runbook: "Check what is growing: carillon_queue_bytes, carillon_retained_bytes, or other files on that disk."

      - alert: CarillonQueueBudgetRunsOut
        expr: min by (job, client) (carillon_queue_budget_left_seconds) < 43200
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The queue of {{ $labels.client }} is running out of disk budget"
          description: "In {{ $value | humanizeDuration }}, {{ $labels.client }} rejects publishes or, if it is abandoned, loses its oldest messages."
          panel: Storage / Time left
          runbook: >-
            Bring the consumer back, or remove an abandoned session with `carillonctl session delete`. To gain time,
            enlarge the volumes and any configured storage.queueBudget.

      - alert: CarillonStreamCutBack
        expr: |-
          (carillon_stream_dropped_total > 0 unless last_over_time(carillon_stream_dropped_total[6h] offset 1h))
          or increase(carillon_stream_dropped_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Streams on {{ $labels.node }} lose messages early"
          description: "The disk budget ran out, so the largest streams lost {{ $value | humanize }} of their oldest messages."
          panel: Storage / Dropped from streams
          runbook: >-
            `carillonctl stream list -o wide` shows the streams. Lower their maxBytes, enlarge the volumes or raise
            storage.queueBudget.

      - alert: CarillonDiskOvercommitted
        expr: carillon_disk_budget_reserved_bytes > carillon_disk_budget_bytes
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Stream reservations exceed the disk budget of {{ $labels.node }}"
          description: "Streams that reject when full reserve {{ $value | humanize1024 }}B on {{ $labels.node }}, and can fill its disk."
          panel: Storage / Budget and use
          runbook: "Lower the maxBytes of those streams, enlarge the volumes or raise storage.queueBudget."

      - alert: CarillonDiskSlow
        expr: histogram_quantile(0.99, sum by (job, node, le) (rate(carillon_log_sync_seconds_bucket[10m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.node }} is slow"
          description: "The p99 fsync latency is {{ $value | humanizeDuration }}, which delays acknowledgements."
          panel: Storage / Slowest disk
          runbook: >-
            Check for other workloads on the disk, and for the IOPS limit of a network volume. storage.fsync=100ms
            acknowledges before the sync, at the risk of losing those messages in a power failure.

      - alert: CarillonStoreHeldBack
        expr: carillon_store_writes_stopped == 1 or carillon_store_writes_slowed == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Write stalls on {{ $labels.node }}"
          description: "{{ $labels.node }} is throttling writes until compaction catches up."
          panel: Storage / Write stalls
          runbook: "carillon_store_compaction_pending_bytes shows the backlog. If this recurs, use a faster disk or add nodes."
