# Which alerts fire when; run by AlertRulesTest with promtool.
rule_files: [../../../../../helm/carillon/rules/node.yaml]
evaluation_interval: 1m
tests:
  - name: a node that was there and does not answer
    interval: 1m
    input_series:
      - series: up{job="carillon", instance="a:9464"}
        values: 1x10 0x20
      - series: up{job="other", instance="b:9100"}
        values: 48
      - series: carillon_build_info{job="carillon", instance="a:9464", node="a", version="1"}
        values: 1x10 _x20
    promql_expr_test:
      - eval_time: 11m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 14m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodeDown", alertstate="firing", job="carillon", instance="a:9464", severity="critical"}', value: 1}

  - name: a node that is not ready for long
    interval: 1m
    input_series:
      - series: carillon_ready{node="a"}
        values: 1x5 0x3 1x5 0x10
    promql_expr_test:
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 22m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodeNotReady", alertstate="firing", node="a", severity="critical"}', value: 1}

  - name: a drain pages only if no other node is ready
    interval: 1m
    input_series:
      - series: carillon_cluster_drained{job="c", node="a"}
        values: 1x90
      - series: carillon_ready{job="c", node="a"}
        values: 0x90
      - series: carillon_ready{job="c", node="b"}
        values: 1x60
    promql_expr_test:
      - eval_time: 50m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 80m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodeDrained", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonNodeNotReady", alertstate="firing", job="c", node="a", severity="critical"}', value: 1}

  - name: a node that is overloaded for long
    interval: 1m
    input_series:
      - series: carillon_overload{node="a"}
        values: 0x5 1 0x3 1 2x10
    promql_expr_test:
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonOverloaded", alertstate="firing", node="a", severity="critical"}', value: 1}

  - name: wrong passwords for a minute, and all the time
    interval: 1m
    input_series:
      - series: carillon_logins_total{node="a", outcome="held-off"}
        values: 0x5 10x20
      - series: carillon_logins_total{node="b", outcome="held-off"}
        values: 0+10x25
      - series: carillon_logins_total{node="b", outcome="accepted"}
        values: 0+10x25
    promql_expr_test:
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonPasswordsGuessed", alertstate="firing", node="b", outcome="held-off", severity="warning"}', value: 1}

  - name: shard loops that are late, and event loops that are not
    interval: 1m
    input_series:
      - series: carillon_loop_delay_seconds_bucket{job="c", node="a", loop="shard", le="0.25"}
        values: 0+10x40
      - series: carillon_loop_delay_seconds_bucket{job="c", node="a", loop="shard", le="0.5"}
        values: 0+60x40
      - series: carillon_loop_delay_seconds_bucket{job="c", node="a", loop="shard", le="+Inf"}
        values: 0+60x40
      - series: carillon_loop_delay_seconds_bucket{job="c", node="a", loop="event", le="0.25"}
        values: 0+60x40
      - series: carillon_loop_delay_seconds_bucket{job="c", node="a", loop="event", le="+Inf"}
        values: 0+60x40
    promql_expr_test:
      - eval_time: 30m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonLoopsLate", alertstate="firing", job="c", node="a", loop="shard", severity="warning"}', value: 1}

  - name: too little of everything
    interval: 1m
    input_series:
      - series: carillon_build_info{job="c", instance="a", node="a"}
        values: 1x30
      - series: jvm_gc_overhead{job="c", instance="a", node="a"}
        values: 0.3x30
      - series: jvm_gc_overhead{job="someone else", instance="b"}
        values: 0.3x30
      - series: carillon_buffer_bytes{job="c", instance="a", node="a", memory="direct"}
        values: 800x30
      - series: carillon_buffer_bytes{job="c", instance="a", node="a", memory="heap"}
        values: 900x30
      - series: carillon_buffer_max_bytes{job="c", instance="a", node="a"}
        values: 1000x30
      - series: process_files_open_files{job="c", instance="a", node="a"}
        values: 900x30
      - series: process_files_max_files{job="c", instance="a", node="a"}
        values: 1000x30
    promql_expr_test:
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonMemoryShort", alertstate="firing", job="c", instance="a", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonBuffersShort", alertstate="firing", job="c", instance="a", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonFilesShort", alertstate="firing", job="c", instance="a", node="a", severity="warning"}', value: 1}

  - name: connections that are refused, and a fault
    interval: 1m
    input_series:
      - series: carillon_connections_over_limit_total{node="a"}
        values: 0x5 1+60x20
      - series: carillon_accept_failures_total{node="a"}
        values: 48
      - series: carillon_loop_failures_total{node="a"}
        values: 0x9 1x30
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonConnectionsRefused", alertstate="firing", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonFault", alertstate="firing", node="a", severity="warning"}', value: 1}
      - eval_time: 30m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonConnectionsRefused", alertstate="firing", node="a", severity="warning"}', value: 1}

  - name: a certificate that ends within 14 days, the clock beginning at 0
    interval: 1m
    input_series:
      - series: carillon_certificate_expiry_timestamp_seconds{node="soon"}
        values: 864000x5
      - series: carillon_certificate_expiry_timestamp_seconds{node="late"}
        values: 8640000x5
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonCertificateEnds", alertstate="firing", node="soon", severity="warning"}', value: 1}

  - name: a load balancer that sends no PROXY header
    interval: 1m
    input_series:
      - series: carillon_proxy_refusals_total{job="c"}
        values: 0+20x30
      - series: carillon_tls_failures_total{job="c"}
        values: 0x30
      - series: carillon_connects_unavailable_total{job="c"}
        values: 0x30
      - series: carillon_connects_total{job="c", outcome="refused"}
        values: 0x30
      - series: carillon_connects_total{job="c", outcome="accepted"}
        values: 0x30
    promql_expr_test:
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonLoginsRejected", alertstate="firing", job="c", severity="warning"}', value: 1}

  - name: a clock that is wrong
    interval: 1m
    input_series:
      - series: carillon_clock_ahead_seconds{node="a"}
        values: 0x20
      - series: carillon_clock_ahead_seconds{node="b"}
        values: 0x5 -180x15
    promql_expr_test:
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonClockWrong", alertstate="firing", node="b", severity="warning"}', value: 1}

  - name: a crash loop, and stale metadata
    interval: 1m
    input_series:
      - series: carillon_build_info{job="c", node="a"}
        values: 1x20
      - series: process_start_time_seconds{job="c", node="a"}
        values: 0+60x20
      - series: carillon_metadata_stale_shards{job="c", node="a"}
        values: 2x20
    promql_expr_test:
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 10m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonNodeRestarting", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonMetadataStale", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}

  - name: a certificate expires on a degraded node
    interval: 1m
    input_series:
      - series: carillon_tls_leaf_expiry_timestamp_seconds{job="c", node="a", certificate="admin.tls"}
        values: 600x20
      - series: carillon_certificate_expiry_timestamp_seconds{job="c", node="a"}
        values: 600x20
      - series: carillon_degraded{job="c", node="a"}
        values: 1x20
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonCertificateEnds", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonCertificateExpired", alertstate="firing", certificate="admin.tls", job="c", node="a", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonNodeDegraded", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}

  - name: a few clients keep failing to connect
    interval: 1m
    input_series:
      - series: carillon_connects_total{job="c", node="a", outcome="refused"}
        values: 0+1x40
      - series: carillon_connects_unavailable_total{job="c", node="a"}
        values: 0x40
      - series: carillon_tls_failures_total{job="c", node="a"}
        values: 0+1x40
    promql_expr_test:
      - eval_time: 25m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 35m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonClientsRejected", alertstate="firing", job="c", severity="info"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonHandshakesFailing", alertstate="firing", job="c", severity="info"}', value: 1}
