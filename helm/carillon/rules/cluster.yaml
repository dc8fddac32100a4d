# Cluster alerts. They assume one Prometheus job per cluster.
groups:
  - name: carillon-cluster
    rules:
      - alert: CarillonNoMajority
        # One alert for the cluster if no node has a quorum; otherwise one for each isolated node.
        expr: |-
          max by (job) (carillon_cluster_majority) == 0
          or on (job) carillon_cluster_majority == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.node $labels.job }} has no quorum"
          description: "{{ or $labels.node $labels.job }} cannot reach a majority of the nodes and has disconnected its clients."
          panel: Cluster / Without quorum
          runbook: >-
            Start any nodes that are down. If all are running, the network is partitioned: check carillon_peer_up on
            both sides and the ports of cluster.bind and cluster.peerBind. Nodes recover automatically once they
            reconnect. Only if a majority is permanently lost, run `carillon --recover-alone`, which loses data that
            only those nodes had.

      - alert: CarillonNodesMissing
        # A replaced pod has a new address or none, so CarillonNodeDown misses it. The ten minutes start again with
        # each node that comes up, because scrapes may not see a complete cluster during a rolling restart.
        expr: |-
          (max by (job) (carillon_cluster_nodes_expected - carillon_cluster_nodes) > 0)
          unless on (job) (process_uptime_seconds < 3 * 60 and on (job, instance) carillon_build_info)
          unless on (job) ALERTS{alertname=~"Carillon(NodeDown|NoMajority|TargetsVanished)", alertstate="firing"}
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "Nodes of {{ $labels.job }} are missing"
          description: "{{ $value }} nodes have been unreachable for ten minutes. Another failure may cost the cluster its quorum."
          panel: Cluster / Nodes missing
          runbook: >-
            Start the missing node. On Kubernetes, `kubectl describe pod` shows why its pod does not start. If the node
            is permanently lost, run `carillonctl node remove NAME` so that its replicas are rebuilt on other nodes.

      - alert: CarillonShardsWithoutQuorum
        expr: max by (job) (carillon_cluster_shards_without_quorum unless on (job, node) carillon_cluster_majority == 0) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Shards of {{ $labels.job }} have no quorum"
          description: "{{ $value }} shards cannot reach a majority of their replicas, so their sessions and retained messages are unavailable."
          panel: Cluster / Shards without leader
          runbook: >-
            `carillonctl cluster status` and /health/cluster name the shards and the missing nodes. Start those nodes
            with their data. After a scale-down, keep the volumes, scale up again, and allow more time for
            decommissioning before you repeat it.

      - alert: CarillonZoneLossRisk
        expr: |-
          max by (job) (carillon_cluster_survives_zone_loss) == 0 and max by (job) (carillon_cluster_zones) > 1
          unless on (job) ALERTS{alertname=~"Carillon(NodeDown|NodesMissing|NoMajority)", alertstate="firing"}
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} would not survive the loss of a zone"
          description: "The cluster spans several zones, but losing one of them would cost the quorum of its nodes or of some shards."
          panel: Failures / Zones
          runbook: >-
            `carillonctl cluster status` names the zone, the cause and the next step. Use at least three zones, each with
            less than half of the nodes, and at least three replicas.

      - alert: CarillonShardWithoutLeader
        expr: |-
          count by (job) (sum by (job, shard) (max_over_time(carillon_shard_leader[1m])) == 0)
          unless on (job) max by (job) (carillon_cluster_majority) == 0
          unless on (job) min by (job) (carillon_cluster_shards_without_quorum) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Shards of {{ $labels.job }} have no leader"
          description: "{{ $value }} shards have no leader, so their durable sessions and retained messages are unavailable."
          panel: Cluster / Shards without leader
          runbook: >-
            `carillonctl shard list` names the shards and their replicas. Check the disks of those nodes, and look for
            failed elections in their logs.

      - alert: CarillonShardBehind
        expr: carillon_shard_apply_lag_entries > 10000 or carillon_shard_commit_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Replication of shard {{ $labels.shard }} is lagging on {{ $labels.node }}"
          description: "{{ $value }} log entries of shard {{ $labels.shard }} are pending on {{ $labels.node }}."
          panel: Cluster / Replication lag
          runbook: "Compare carillon_log_sync_seconds and CPU usage across nodes. The slowest disk in the quorum limits throughput."

      - alert: CarillonCopiesDiffer
        expr: |-
          (carillon_shards_diverged_total > 0 unless last_over_time(carillon_shards_diverged_total[6h] offset 2h))
          or increase(carillon_shards_diverged_total[2h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A replica on {{ $labels.node }} has diverged"
          description: "The periodic consistency check found that a replica on {{ $labels.node }} differs from the others."
          panel: Failures / Replica faults
          runbook: >-
            The log of {{ $labels.node }} names the shard. A replica that differs from the quorum is rebuilt
            automatically. Unless a host lost power or was restored from a snapshot, check the node for disk and memory
            errors.

      - alert: CarillonNodeSlow
        expr: carillon_cluster_slow == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} is much slower than the others"
          description: "It has transferred its shard leaderships, so the other nodes carry more load. Its own clients still see high latency."
          panel: Failures / Replica faults
          runbook: >-
            Check the node's CPU limit, garbage collection, swapping and network. To move its clients, run carillonctl node drain.
            It leads shards again automatically once it has recovered.

      - alert: CarillonLeadersChange
        # Restarts move leaderships on purpose.
        expr: |-
          sum by (job) (increase(carillon_shards_elections_won_total[30m])) > 3 * max by (job) (carillon_shards_held)
          unless on (job) process_uptime_seconds < 35 * 60
        labels:
          severity: warning
        annotations:
          summary: "Shard leadership is flapping"
          description: "{{ $value | humanize }} elections in 30 minutes. Each delays the shard's clients by up to a second."
          panel: Cluster / Elections
          runbook: >-
            A node is responding slowly: look for long garbage collection pauses, event loop delay
            (carillon_loop_delay_seconds) and slow disks.

      - alert: CarillonPeerUnreachable
        expr: carillon_peer_up == 0 unless on (job, node) carillon_cluster_nodes < carillon_cluster_nodes_expected
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} cannot reach {{ $labels.peer }}"
          description: "The link from {{ $labels.node }} to {{ $labels.peer }} has been down for five minutes."
          panel: Cluster / Links down
          runbook: >-
            If {{ $labels.peer }} is running and other nodes can reach it, check firewalls and
            cluster.peerPublicAddress. If carillon_cluster_refusals_total is rising, the nodes reject each other: the
            log names the mismatched setting or release.

      - alert: CarillonPeerSlow
        expr: rate(carillon_peer_refused_total[5m]) > 0 or rate(carillon_peer_dropped_total[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} cannot keep up with {{ $labels.node }}"
          description: "Messages from {{ $labels.node }} to {{ $labels.peer }} are rejected or dropped because the link's send queue is full."
          panel: Cluster / Slow or unreachable peers
          runbook: "Compare carillon_peer_round_trip_seconds across peers, and the CPU and disk usage of {{ $labels.peer }} with other nodes."

      - alert: CarillonNoRedundancy
        expr: max by (job) (carillon_cluster_replicas_missing) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has lost redundancy"
          description: "It lacks {{ $value }} nodes for cluster.replicas, so it tolerates fewer failures than configured."
          panel: Failures / Redundancy
          runbook: "Add a node. If the cluster is meant to be this small, lower cluster.size and cluster.replicas."

      - alert: CarillonUnderReplicated
        expr: |-
          max by (job) (carillon_cluster_shards_under_replicated) > 0
          unless on (job) (process_uptime_seconds < 3 * 60 and on (job, instance) carillon_build_info)
          unless on (job) ALERTS{alertname=~"Carillon(NodeDown|NodesMissing|NodeNotReady|NoMajority|ShardsWithoutQuorum|PeerUnreachable|DiskFull|DiskSlow|StoreFailed|StoreCorrupt|NodeSlow)", alertstate="firing"}
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Shards of {{ $labels.job }} are under-replicated"
          description: "{{ $value }} shards have had a replica that is missing or not in sync for 30 minutes."
          panel: Failures / Redundancy
          runbook: "`carillonctl shard list` shows the replicas. Wait for `carillonctl cluster sync` before you stop a node."

      - alert: CarillonConfigMismatch
        expr: max by (job) (carillon_cluster_settings_differing) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Settings differ between the nodes of {{ $labels.job }}"
          description: "{{ $value }} cluster-wide settings differ, so clients are treated differently by each node."
          panel: Failures / Differences between nodes
          runbook: "`carillonctl status` names the keys and values. Use the same value on all nodes."

      - alert: CarillonAccessFilesDiffer
        expr: max by (job, file) (carillon_access_file_fingerprint) != min by (job, file) (carillon_access_file_fingerprint)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.file }} differs between the nodes of {{ $labels.job }}"
          description: "Whether a client is accepted or denied depends on the node."
          panel: Failures / Differences between nodes
          runbook: "`carillonctl status` names the nodes. Copy the current file to all of them."

      - alert: CarillonCertificateNotRenewed
        expr: |-
          carillon_tls_leaf_expiry_timestamp_seconds
          < on (job, certificate) group_left () (max by (job, certificate) (carillon_tls_leaf_expiry_timestamp_seconds) - 86400)
          and carillon_tls_leaf_expiry_timestamp_seconds - time() < 21 * 86400
          and carillon_tls_leaf_expiry_timestamp_seconds > time()
          and on (job, certificate) max by (job, certificate) (carillon_tls_leaf_expiry_timestamp_seconds) - time() > 35 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.certificate }} was not renewed on {{ $labels.node }}"
          description: "It expires within three weeks, although another node has a newer one."
          panel: Failures / Time to expiry
          runbook: "Copy the renewed files to the node, then check them with `carillonctl cert reload`."

      - alert: CarillonUpgradeNotFinalized
        expr: max by (job) (carillon_feature_level_supported) > max by (job) (carillon_feature_level > 0)
        for: 1d
        labels:
          severity: info
        annotations:
          summary: "The upgrade of {{ $labels.job }} is not finalized"
          description: "New features have been off for a day. A rollback is still possible."
          panel: Failures / Differences between nodes
          runbook: "Upgrade all nodes, then run `carillonctl cluster finalize`."
