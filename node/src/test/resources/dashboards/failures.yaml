title: Failures
help: Failures as users experience them. Panels of unused features are empty.
rows:
  - title: Clients can't connect
    panels:
      - timeseries: Targets
        help: 1 while Prometheus can scrape the node. A line that ends is a target that has vanished.
        queries:
          "{{instance}}": up{job="$job"}
      - timeseries: Node state
        help: Nodes that are not ready, overloaded or degraded, and shards with stale metadata.
        queries:
          "{{node}} not ready": 1 - max by (node) (carillon_ready{$on})
          "{{node}} overload": max by (node) (carillon_overload{$on})
          "{{node}} degraded": max by (node) (carillon_degraded{$on})
          "{{node}} stale shards": max by (node) (carillon_metadata_stale_shards{$on})
      - timeseries: Failed logins
        help: Rejected includes unavailable, where the cause is the broker or its authentication backend.
        unit: cps
        queries:
          accepted: sum(rate(carillon_connects_total{$on,outcome="accepted"}[$__rate_interval]))
          rejected: sum(rate(carillon_connects_total{$on,outcome="refused"}[$__rate_interval]))
          unavailable: sum(rate(carillon_connects_unavailable_total{$on}[$__rate_interval]))
          TLS: sum(rate(carillon_tls_failures_total{$on}[$__rate_interval]))
          PROXY header: sum(rate(carillon_proxy_refusals_total{$on}[$__rate_interval]))
          session limit: sum(rate(carillon_sessions_refused_total{$on}[$__rate_interval]))
  - title: Messages are lost
    panels:
      - timeseries: Lost messages
        help: Drops by cause, excluding expiry and QoS 0 for offline sessions.
        queries:
          "{{cause}}": sum by (cause) (increase(carillon_dropped_total{$on,cause!~"expired|offline-qos0"}[$__rate_interval]))
          "{{outcome}}": sum by (outcome) (increase(carillon_queue_left_total{$on,outcome=~"dropped-(not-authorized|no-group-member|rejected)"}[$__rate_interval]))
          delayed: sum(increase(carillon_delayed_rejected_total{$on,cause="not-authorized"}[$__rate_interval]))
          mqttsn: sum(increase(carillon_mqttsn_dropped_total{$on}[$__rate_interval]))
          peer-oversized: sum(increase(carillon_peer_oversized_total{$on}[$__rate_interval]))
          stream-overtaken: sum(increase(carillon_stream_readers_overtaken_total{$on}[$__rate_interval]))
      - timeseries: Bridge rejections
        help: Messages that a bridge could not forward.
        queries:
          "{{bridge}}": sum by (bridge) (increase(carillon_bridge_refused_total{$on}[$__rate_interval]))
      - timeseries: Replica faults
        help: Replicas that diverged, and nodes that are too slow to lead shards.
        queries:
          "{{node}} diverged": sum by (node) (increase(carillon_shards_diverged_total{$on}[$__rate_interval]))
          "{{node}} slow": max by (node) (carillon_cluster_slow{$on})
  - title: Messages are rejected or late
    panels:
      - timeseries: Canary success
        help: Share of each shard's probes that succeed. Empty unless canary.enabled is set.
        unit: percentunit
        queries:
          "shard {{shard}}": sum by (shard) (rate(carillon_canary_probes_total{$on,outcome="success"}[$__rate_interval])) / sum by (shard) (rate(carillon_canary_probes_total{$on}[$__rate_interval]))
      - timeseries: Canary latency
        help: p90 latency of each node's probes.
        unit: s
        queries:
          "{{node}}": histogram_quantile(0.9, sum by (node, le) (rate(carillon_canary_seconds_bucket{$on}[$__rate_interval])))
      - timeseries: Full queues
        help: Publishes that work queues rejected, and messages stored in the reserve of a full queue. Neither is lost.
        unit: mps
        queries:
          work queue rejections: sum(rate(carillon_work_queue_rejected_total{$on}[$__rate_interval]))
          into the reserve: sum(rate(carillon_queue_reserve_messages_total{$on}[$__rate_interval]))
      - timeseries: Shared handover
        help: Messages of departed shared subscribers that no other member can take yet.
        queries:
          waiting: sum(carillon_shared_handover_messages{$on})
      - timeseries: Internal errors
        help: Tasks that failed with an exception.
        queries:
          "{{node}}": sum by (node) (increase(carillon_loop_failures_total{$on}[$__rate_interval]))
      - timeseries: Zones
        help: Reachable zones, and 1 while the cluster would survive the loss of one.
        queries:
          zones: max(carillon_cluster_zones{$on})
          survives: max(carillon_cluster_survives_zone_loss{$on})
      - timeseries: Troubled clients
        help: Consumers that acknowledge nothing, denied subscriptions, conflicting client IDs, and clients that were disconnected for their own fault.
        queries:
          stuck consumers: sum(carillon_consumers_stalled{$on})
          denied subscriptions: sum(increase(carillon_subscriptions_refused_total{$on,cause="not-authorized"}[$__rate_interval]))
          disconnected: sum(increase(carillon_disconnects_total{$on,cause=~"protocol-error|slow-reader"}[$__rate_interval]))
          conflicting client IDs: max(carillon_client_id_conflicts{$on})
      - timeseries: Redundancy
        help: Nodes that the cluster lacks for cluster.replicas, and shards with a replica that is missing or not in sync.
        queries:
          missing nodes: max(carillon_cluster_replicas_missing{$on})
          under-replicated shards: max(carillon_cluster_shards_under_replicated{$on})
      - timeseries: Differences between nodes
        help: Settings and password or ACL files that differ, and feature levels that are not finalized.
        queries:
          settings: max(carillon_cluster_settings_differing{$on})
          files: sum(max by (file) (carillon_access_file_fingerprint{$on}) != bool min by (file) (carillon_access_file_fingerprint{$on}))
          feature levels: max(carillon_feature_level_supported{$on}) - max(carillon_feature_level{$on})
  - title: An integration is down
    panels:
      - timeseries: Failing sinks
        help: Queues that cannot write to their target.
        queries:
          "{{sink}}": sum by (sink) (carillon_sink_failing_queues{$on})
      - timeseries: Bridges connected
        help: 1 while the bridge is connected.
        queries:
          "{{bridge}}": max by (bridge) (carillon_bridge_connected{job="$job"})
      - timeseries: Identity providers
        help: 1 while all nodes reach the provider.
        queries:
          "{{provider}}": min by (provider) (carillon_identity_provider_up{$on})
  - title: Something expires
    panels:
      - timeseries: Time to expiry
        help: The first certificate, revocation list, long-lived API token and cached signing keys to expire.
        unit: s
        queries:
          certificate: min(carillon_certificate_expiry_timestamp_seconds{$on}) - time()
          revocation list: min(carillon_crl_expiry_timestamp_seconds{$on}) - time()
          API token: min(carillon_api_token_expiry_timestamp_seconds{$on} > 0) - time()
          signing keys: 86400 - max(carillon_identity_provider_keys_age_seconds{$on})
      - timeseries: Backup age
        help: Time since the last complete backup. Empty if there has been none.
        unit: s
        queries:
          age: time() - max(carillon_backup_last_success_timestamp_seconds{job="$job"} > 0)
      - timeseries: Clock skew
        help: Difference between each node's clock and cluster time.
        unit: s
        queries:
          "{{node}}": abs(carillon_clock_ahead_seconds{$on})
