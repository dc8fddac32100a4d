# Alerts about nodes as a cluster. A cluster is taken to be what one Prometheus job scrapes.
groups:
  - name: carillon-cluster
    rules:
      - alert: CarillonNoMajority
        expr: carillon_cluster_majority == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} does not reach a majority"
          description: "{{ $labels.node }} reaches less than half of its cluster, and has sent its clients away."
          runbook: >-
            If other nodes are down, start them. If they run, the network between the nodes is cut: look at carillon_peer_up
            from both sides, and at the ports of cluster.bind and cluster.peerBind. Nodes go on by themselves once they
            reach each other. Only if a majority is lost for good: `carillon --recover-alone`, which loses what is only there.

      - alert: CarillonNodesMissing
        expr: carillon_cluster_nodes < carillon_cluster_nodes_expected
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} misses nodes"
          description: "{{ $labels.node }} has seen only {{ $value }} nodes of its cluster for ten minutes: the next failure may stop it."
          runbook: >-
            Start the missing node. If it won't come back, write its name into the file `gone` in the data directory of
            any other node: its copies are then made elsewhere.

      - alert: CarillonShardWithoutLeader
        expr: sum by (job, shard) (carillon_shard_leader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Shard {{ $labels.shard }} has no leader"
          description: "No node leads shard {{ $labels.shard }}: its durable sessions and retained messages are not served."
          runbook: >-
            More than half of the nodes with its replicas are missing, or their disks have failed: see the alerts about
            nodes and stores. If all are there, the logs of those with carillon_shard_term{shard="{{ $labels.shard }}"} say why
            no election succeeds.

      - alert: CarillonShardBehind
        expr: carillon_shard_apply_lag_entries > 10000 or carillon_shard_commit_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is behind with shard {{ $labels.shard }}"
          description: "{{ $value }} entries of shard {{ $labels.shard }} wait at {{ $labels.node }}."
          runbook: "Compare carillon_log_sync_seconds and processor use of the nodes: the slowest disk of a majority sets the pace."

      - alert: CarillonCopiesDiffer
        expr: increase(carillon_shards_diverged_total[2h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} had a copy of a shard that differs"
          description: "{{ $labels.node }} had another state of a shard than the other nodes. They are compared once an hour."
          runbook: >-
            The log of {{ $labels.node }} names the shard and what is known. A copy that a majority does not have is filled anew
            by itself. If no host lost power or was restored from a snapshot, look for errors of its disk and memory.

      - alert: CarillonNodeSlow
        expr: carillon_cluster_slow == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} is much slower than the others"
          description: "It has transferred its shard leaderships, so the other nodes carry more load. Its own clients still see high latency."
          runbook: >-
            Check the node's CPU limit, garbage collection, swapping and network. To move its clients, run carillonctl node drain.
            It leads shards again automatically once it has recovered.

      - alert: CarillonLeadersChange
        expr: sum by (job) (increase(carillon_shards_elections_won_total[30m])) > 3 * max by (job) (carillon_shards_held)
        labels:
          severity: warning
        annotations:
          summary: "Shards change their leaders again and again"
          description: "{{ $value | humanize }} elections within half an hour. Each makes the clients of a shard wait for up to a second."
          runbook: >-
            Some node is slow to answer: look for long garbage collections, late loops (carillon_loop_delay_seconds) and slow
            disks. Restarts of all nodes one after the other also do this, and are no fault.

      - alert: CarillonPeerUnreachable
        expr: carillon_peer_up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} does not reach {{ $labels.peer }}"
          description: "No message has got from {{ $labels.node }} to {{ $labels.peer }} for five minutes."
          runbook: >-
            If {{ $labels.peer }} runs and others reach it, look at firewalls and at cluster.peerPublicAddress. If
            carillon_cluster_refusals_total grows they refuse each other: the log names the setting or release that differs.

      - alert: CarillonPeerSlow
        expr: rate(carillon_peer_refused_total[5m]) > 0 or rate(carillon_peer_dropped_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} does not keep up with {{ $labels.node }}"
          description: "Messages from {{ $labels.node }} to {{ $labels.peer }} are refused or dropped: too much waits for the peer."
          runbook: "Compare carillon_peer_round_trip_seconds with other peers, and the processor and disk of {{ $labels.peer }} with other nodes."
