title: Cluster
help: Membership, replication and routing. Empty for a standalone node.
rows:
  - title: Now
    panels:
      - stat: Nodes missing
        help: Expected nodes that at least one node cannot reach.
        query: max(carillon_cluster_nodes_expected{$on} - carillon_cluster_nodes{$on})
        steps: {0: green, 1: red}
      - stat: Without quorum
        help: Nodes that cannot reach a majority and serve no clients.
        query: sum(1 - carillon_cluster_majority{$on})
        steps: {0: green, 1: red}
      - stat: Shards without leader
        help: Shards whose sessions and retained messages are unavailable.
        query: >-
          max(sum(sum by (shard) (carillon_shard_leader{job="$job"}) == bool 0)
          or min by (job) (carillon_cluster_shards_without_quorum{job="$job"}))
        steps: {0: green, 1: red}
      - stat: Replicas rebuilding
        help: Replicas receiving a snapshot after a disk replacement or reassignment.
        query: sum(carillon_shard_filling{$on})
        steps: {0: green, 1: orange}
      - stat: Links down
        help: Links between nodes that are disconnected.
        query: sum(1 - carillon_peer_up{$on})
        steps: {0: green, 1: red}
      - stat: Elections in an hour
        help: Shards that changed their leader. Restarts of nodes are the usual cause.
        query: sum(increase(carillon_shards_elections_won_total{$on}[1h])) and on () carillon_ready{$on}
  - title: Shards
    panels:
      - timeseries: Shards led
        help: Shards led by each node. The counts should be about equal.
        stacked: true
        query: carillon_shards_led{$on}
        legend: "{{node}}"
      - timeseries: Replication lag
        help: Committed entries not yet applied, for each node's most lagging replica.
        query: max by (node) (carillon_shard_apply_lag_entries{$on})
        legend: "{{node}}"
      - timeseries: Not yet committed
        help: Log entries not yet confirmed by a quorum.
        query: sum by (node) (carillon_shard_commit_lag_entries{$on})
        legend: "{{node}}"
      - timeseries: Elections
        help: Elections won per node and minute.
        query: 60 * rate(carillon_shards_elections_won_total{$on}[$__rate_interval])
        legend: "{{node}}"
      - timeseries: Snapshot transfer
        help: Snapshot data that each node sends to rebuild replicas.
        unit: Bps
        query: rate(carillon_shards_fill_bytes_total{$on}[$__rate_interval])
        legend: "{{node}}"
      - table: Leaders
        help: Each shard's leader and Raft term. Every election starts a new term.
        key: shard
        columns:
          Leader: {query: "carillon_shard_leader{$on} == 1", label: node}
          Term: {query: "carillon_shard_term{$on}", unit: none}
  - title: Between nodes
    panels:
      - timeseries: Round trip
        help: p90 round-trip time of heartbeats.
        unit: s
        query: histogram_quantile(0.9, sum by (node, peer, le) (rate(carillon_peer_round_trip_seconds_bucket{$on}[$__rate_interval])))
        legend: "{{node}} to {{peer}}"
      - timeseries: Bytes sent
        help: All traffic between nodes, excluding TLS overhead.
        unit: Bps
        query: rate(carillon_peer_bytes_total{$on,direction="sent"}[$__rate_interval])
        legend: "{{node}} to {{peer}}"
      - timeseries: Peer send queues
        help: Data that is unsent or not yet acknowledged by the peer.
        unit: bytes
        query: sum by (node, peer) (carillon_peer_queue_bytes{$on})
        legend: "{{node}} to {{peer}}"
      - timeseries: Slow or unreachable peers
        help: Messages that were dropped, rejected or retransmitted.
        unit: mps
        queries:
          dropped: sum(rate(carillon_peer_dropped_total{$on}[$__rate_interval]))
          refused: sum(rate(carillon_peer_refused_total{$on}[$__rate_interval]))
          retransmitted: sum(rate(carillon_peer_resent_total{$on}[$__rate_interval]))
          unanswered requests: sum(rate(carillon_peer_calls_failed_total{$on}[$__rate_interval]))
      - timeseries: In flight to shards
        help: Messages that shard leaders have not yet acknowledged.
        unit: bytes
        query: carillon_forward_unanswered_bytes{$on}
        legend: "{{node}}"
  - title: Routes
    panels:
      - timeseries: Filters
        help: Topic filters in the routing tables. Messages are forwarded only to nodes with matching subscribers.
        query: sum by (node, wanted) (carillon_routes{$on})
        legend: "{{node}} {{wanted}}"
      - timeseries: Route updates
        help: Filter additions and removals exchanged between nodes.
        unit: cps
        query: sum by (node) (rate(carillon_routes_changes_total{$on,direction="received"}[$__rate_interval]))
        legend: "{{node}}"
      - timeseries: Routing errors
        help: Route resynchronizations, and SUBACKs that timed out waiting for other nodes.
        unit: cps
        queries:
          repairs: sum(rate(carillon_routes_repairs_total{$on}[$__rate_interval]))
          timeouts: sum(rate(carillon_routes_timeouts_total{$on}[$__rate_interval]))
