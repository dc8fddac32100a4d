title: Storage
help: What acknowledgements wait for, and how much room is left.
rows:
  - title: Now
    panels:
      - stat: Failed stores
        help: Nodes that store nothing more, as a write has failed. Their logs say why.
        query: sum(carillon_store_failed{$on})
        steps: {0: green, 1: red}
      - stat: Least room
        help: What the fullest disk has left before messages are refused (storage.diskFreeMin).
        unit: bytes
        query: min(carillon_disk_free_bytes{$on} - carillon_disk_free_min_bytes{$on})
        steps: {0: red, 1073741824: green}
      - stat: Held back
        help: Nodes whose store makes writes wait until its tables are in shape.
        query: count((carillon_store_writes_slowed{$on} + carillon_store_writes_stopped{$on}) > 0) or vector(0)
        steps: {0: green, 1: orange}
      - stat: Slowest disk
        help: How long one in a hundred syncs takes at the node where that is longest.
        unit: s
        query: max(histogram_quantile(0.99, sum by (node, le) (rate(carillon_log_sync_seconds_bucket{$on}[$__rate_interval])))) > 0 or vector(0)
        steps: {0: green, 0.1: orange, 0.5: red}
      - stat: In queues
        help: Messages that wait for clients, in bytes.
        unit: bytes
        query: sum(carillon_queue_bytes{$on})
      - stat: Retained
        help: Retained messages, in bytes.
        unit: bytes
        query: sum(carillon_retained_bytes{$on})
  - title: Becoming durable
    panels:
      - timeseries: Commit
        help: From the writing of a record until it is durable; in a cluster, on a majority of its replicas.
        unit: s
        queries:
          "{{node}} half": histogram_quantile(0.5, sum by (node, le) (rate(carillon_commit_seconds_bucket{$on}[$__rate_interval])))
          "{{node}} 99 %": histogram_quantile(0.99, sum by (node, le) (rate(carillon_commit_seconds_bucket{$on}[$__rate_interval])))
      - heatmap: Syncs of the disk
        help: How long the disk takes. The stronger the colour, the more.
        unit: s
        query: sum by (le) (increase(carillon_log_sync_seconds_bucket{$on}[$__rate_interval]))
      - timeseries: Records for each sync
        help: How many records share one wait for the disk. The more there is to do, the more do.
        query: rate(carillon_log_records_total{$on}[$__rate_interval]) / rate(carillon_log_syncs_total{$on}[$__rate_interval])
        legend: "{{node}}"
      - timeseries: Records
        help: Changes of sessions, queues and retained messages that were made durable.
        unit: cps
        query: rate(carillon_log_records_total{$on}[$__rate_interval])
        legend: "{{node}}"
      - timeseries: Queued messages
        help: Messages that were put into queues of durable sessions.
        unit: mps
        query: rate(carillon_queued_total{$on}[$__rate_interval])
        legend: "{{node}}"
      - timeseries: Waits for the disk
        help: What is written and not durable yet. Publishers pause where it grows.
        unit: bytes
        query: carillon_log_uncommitted_bytes{$on}
        legend: "{{node}}"
  - title: Room
    panels:
      - timeseries: Free disk
        help: Bytes that are free on the disks of the stores.
        unit: bytes
        query: carillon_disk_free_bytes{$on}
        legend: "{{node}}"
      - timeseries: Size of the store
        help: All files of the store, its log included.
        unit: bytes
        query: carillon_store_bytes{$on}
        legend: "{{node}}"
      - timeseries: Keys
        help: Entries of the store, about.
        query: carillon_store_keys{$on}
        legend: "{{node}}"
      - timeseries: Left to compact
        help: What the store still has to rewrite. Where it grows for hours the disk is too slow.
        unit: bytes
        query: carillon_store_compaction_pending_bytes{$on}
        legend: "{{node}}"
      - timeseries: Memory of the store
        help: Changes that are in its log only, and tables that are kept in memory. Both are outside the Java heap.
        unit: bytes
        queries:
          "{{node}} changes": carillon_store_memory_bytes{$on}
          "{{node}} tables": carillon_store_cache_bytes{$on}
      - timeseries: Compactions
        help: How many run.
        query: carillon_store_compactions{$on}
        legend: "{{node}}"
  - title: Sinks
    panels:
      - timeseries: Passed on
        help: Messages a second that the target of each sink has taken.
        queries:
          "{{sink}}": sum by (sink) (rate(carillon_sink_passed_total{$on}[$__rate_interval])) or on () vector(0)
      - timeseries: Waiting for targets
        help: Messages in the queues of each sink.
        queries:
          "{{sink}}": sum by (sink) (carillon_sink_waiting_messages{$on}) or on () vector(0)
          "{{sink}} dead letters": sum by (sink) (carillon_sink_dead_letter_queue_messages{$on}) or on () vector(0)
      - timeseries: Oldest waiting message
        help: How far each sink is behind.
        unit: s
        queries:
          "{{sink}}": max by (sink) (carillon_sink_oldest_age_seconds{$on}) or on () vector(0)
      - timeseries: Trouble of sinks
        help: Failed tries, messages that a target refuses for good, and those dropped at a full queue, each a second.
        queries:
          "{{sink}} retries": sum by (sink) (rate(carillon_sink_retries_total{$on}[$__rate_interval])) or on () vector(0)
          "{{sink}} dead letters": sum by (sink) (rate(carillon_sink_dead_letters_total{$on}[$__rate_interval])) or on () vector(0)
          "{{sink}} dropped": sum by (sink) (rate(carillon_sink_dropped_total{$on}[$__rate_interval])) or on () vector(0)
          "{{sink}} lost by the target": sum by (sink) (rate(carillon_sink_lost_total{$on}[$__rate_interval])) or on () vector(0)
