# Which alerts fire when; run by AlertRulesTest with promtool.
rule_files: [../../../../../helm/carillon/rules/cluster.yaml]
evaluation_interval: 1m
tests:
  - name: one of three nodes is cut off
    interval: 1m
    input_series:
      - series: carillon_cluster_majority{node="a"}
        values: 1x30
      - series: carillon_cluster_majority{node="c"}
        values: 1x5 0x25
      - series: carillon_cluster_nodes{node="a"}
        values: 3x5 2x25
      - series: carillon_cluster_nodes_expected{node="a"}
        values: 3x30
      - series: carillon_peer_up{node="a", peer="b"}
        values: 1x30
      - series: carillon_peer_up{node="a", peer="c"}
        values: 1x5 0x25
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNoMajority", alertstate="firing", node="c", severity="critical"}', value: 1}
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNoMajority", alertstate="firing", node="c", severity="critical"}', value: 1}

  - name: a shard that nobody leads, and one that another node leads now
    interval: 1m
    input_series:
      - series: carillon_shard_leader{job="c", node="a", shard="0"}
        values: 1x5 0x10
      - series: carillon_shard_leader{job="c", node="b", shard="0"}
        values: 21
      - series: carillon_shard_leader{job="c", node="a", shard="1"}
        values: 1x5 0x10
      - series: carillon_shard_leader{job="c", node="b", shard="1"}
        values: 0x5 1x10
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonShardWithoutLeader", alertstate="firing", job="c", severity="critical"}', value: 1}

  - name: shards lose quorum briefly, then lastingly
    interval: 1m
    input_series:
      - series: carillon_cluster_shards_without_quorum{job="c", node="a"}
        values: 0 0 5 0 0 5x5
      - series: carillon_cluster_shards_without_quorum{job="c", node="b"}
        values: 0 0 5 0 0 4x5
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonShardsWithoutQuorum", alertstate="firing", job="c", severity="critical"}', value: 1}

  - name: only a cluster in several zones is expected to survive the loss of one
    interval: 1m
    input_series:
      - series: carillon_cluster_zones{job="one", node="a"}
        values: 1x40
      - series: carillon_cluster_survives_zone_loss{job="one", node="a"}
        values: 0x40
      - series: carillon_cluster_zones{job="two", node="a"}
        values: 2x40
      - series: carillon_cluster_survives_zone_loss{job="two", node="a"}
        values: 0x40
      - series: carillon_cluster_zones{job="three", node="a"}
        values: 3x40
      - series: carillon_cluster_survives_zone_loss{job="three", node="a"}
        values: 1x40
    promql_expr_test:
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 35m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonZoneLossRisk", alertstate="firing", job="two", severity="warning"}', value: 1}

  - name: what is behind
    interval: 1m
    input_series:
      - series: carillon_shard_apply_lag_entries{node="a", shard="0"}
        values: 20000x20
      - series: carillon_shard_commit_lag_entries{node="b", shard="1"}
        values: 30000x20
      - series: carillon_shard_commit_lag_entries{node="b", shard="2"}
        values: 30x20
      - series: carillon_peer_refused_total{node="a", peer="b"}
        values: 0+6x20
      - series: carillon_peer_dropped_total{node="a", peer="c"}
        values: 5x20
    promql_expr_test:
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonPeerSlow", alertstate="firing", node="a", peer="b", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonShardBehind", alertstate="firing", node="a", shard="0", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonShardBehind", alertstate="firing", node="b", shard="1", severity="warning"}', value: 1}

  - name: a copy that differed is told for two hours
    interval: 1m
    input_series:
      - series: carillon_shards_diverged_total{node="a"}
        values: 0x10 1x200
      - series: carillon_shards_diverged_total{node="b"}
        values: 0x210
    promql_expr_test:
      - eval_time: 9m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 100m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonCopiesDiffer", alertstate="firing", node="a", severity="warning"}', value: 1}
      - eval_time: 200m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []

  - name: one restart is no fault, elections without end are
    interval: 1m
    input_series:
      - series: carillon_shards_held{job="calm", node="a"}
        values: 16x60
      - series: carillon_shards_elections_won_total{job="calm", node="a"}
        values: 16x20 32x40
      - series: carillon_shards_held{job="busy", node="a"}
        values: 16x60
      - series: carillon_shards_elections_won_total{job="busy", node="a"}
        values: 0+4x60
    promql_expr_test:
      - eval_time: 40m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonLeadersChange", alertstate="firing", job="busy", severity="warning"}', value: 1}

  - name: a node that stays slow
    interval: 1m
    input_series:
      - series: carillon_cluster_slow{job="c", node="a"}
        values: 0x8 1x2
      - series: carillon_cluster_slow{job="c", node="b"}
        values: 1x10
    promql_expr_test:
      - eval_time: 10m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodeSlow", alertstate="firing", job="c", node="b", severity="warning"}', value: 1}

  - name: a missing node, and a broken link between members
    interval: 1m
    input_series:
      - series: carillon_cluster_nodes{job="c", node="a"}
        values: 2x20
      - series: carillon_cluster_nodes_expected{job="c", node="a"}
        values: 3x20
      - series: carillon_peer_up{job="c", node="a", peer="b"}
        values: 0+0x20
      - series: carillon_peer_up{job="d", node="a", peer="b"}
        values: 0+0x20
    promql_expr_test:
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodesMissing", alertstate="firing", job="c", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonPeerUnreachable", alertstate="firing", job="d", node="a", peer="b", severity="warning"}', value: 1}

  - name: a rolling restart in which every scrape misses a node pages only once it stalls
    interval: 1m
    input_series:
      - series: carillon_cluster_nodes{job="c", instance="a"}
        values: 8x40
      - series: carillon_cluster_nodes_expected{job="c", instance="a"}
        values: 9x40
      - series: carillon_build_info{job="c", instance="b"}
        values: _x7 1x33
      - series: process_uptime_seconds{job="c", instance="b"}
        values: _x7 90+60x33
      - series: carillon_build_info{job="c", instance="c"}
        values: _x15 1x25
      - series: process_uptime_seconds{job="c", instance="c"}
        values: _x15 90+60x25
    promql_expr_test:
      - eval_time: 13m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 24m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 28m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodesMissing", alertstate="firing", job="c", severity="critical"}', value: 1}

  - name: a removed node, a replica that stays behind, and nodes that differ
    interval: 1m
    input_series:
      - series: carillon_cluster_replicas_missing{job="c", node="a"}
        values: 1x40
      - series: carillon_cluster_shards_under_replicated{job="c", node="a"}
        values: 2x40
      - series: carillon_cluster_settings_differing{job="c", node="a"}
        values: 1x40
      - series: carillon_access_file_fingerprint{job="c", node="a", file="acl.file"}
        values: 7x40
      - series: carillon_access_file_fingerprint{job="c", node="b", file="acl.file"}
        values: 7x10 9x30
    promql_expr_test:
      - eval_time: 9m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNoRedundancy", alertstate="firing", job="c", severity="warning"}', value: 1}
      - eval_time: 35m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNoRedundancy", alertstate="firing", job="c", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonUnderReplicated", alertstate="firing", job="c", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonConfigMismatch", alertstate="firing", job="c", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonAccessFilesDiffer", alertstate="firing", file="acl.file", job="c", severity="warning"}', value: 1}

  - name: one node misses a renewal
    interval: 1m
    input_series:
      - series: carillon_tls_leaf_expiry_timestamp_seconds{job="c", node="a", certificate="cluster.tls"}
        values: 1500000x80
      - series: carillon_tls_leaf_expiry_timestamp_seconds{job="c", node="b", certificate="cluster.tls"}
        values: 1500000x9 9000000x70
    promql_expr_test:
      - eval_time: 65m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 75m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonCertificateNotRenewed", alertstate="firing", certificate="cluster.tls", job="c", node="a", severity="warning"}', value: 1}

  - name: an upgrade stays unfinalized for a day
    interval: 1m
    input_series:
      - series: carillon_feature_level{job="c", node="a"}
        values: 4x1450
      - series: carillon_feature_level_supported{job="c", node="a"}
        values: 5x1450
    promql_expr_test:
      - eval_time: 23h
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 1445m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonUpgradeNotFinalized", alertstate="firing", job="c", severity="info"}', value: 1}
