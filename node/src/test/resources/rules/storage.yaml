# Which alerts fire when; run by AlertRulesTest with promtool.
rule_files: [../../../../../helm/carillon/rules/storage.yaml]
evaluation_interval: 1m
tests:
  - name: a store that has failed
    interval: 1m
    input_series:
      - series: carillon_store_failed{node="a"}
        values: 0x5 1x5
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonStoreFailed", alertstate="firing", node="a", severity="critical"}', value: 1}

  - name: a corrupt store
    interval: 1m
    input_series:
      - series: carillon_store_corrupt{node="a"}
        values: 0x5 1x5
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonStoreCorrupt", alertstate="firing", node="a", severity="critical"}', value: 1}

  - name: a disk that fills, and then is full
    interval: 5m
    input_series:
      - series: carillon_disk_free_bytes{node="a"}
        values: 100000-500x200
      - series: carillon_disk_free_min_bytes{node="a"}
        values: 20000x200
      - series: carillon_disk_free_bytes{node="b"}
        values: 100000x200
      - series: carillon_disk_free_min_bytes{node="b"}
        values: 20000x200
    promql_expr_test:
      - eval_time: 8h
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonDiskFills", alertstate="firing", node="a", severity="warning"}', value: 1}
      - eval_time: 15h
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonDiskFull", alertstate="firing", node="a", severity="critical"}', value: 1}

  - name: a queue that will use up the disk budget
    interval: 1m
    input_series:
      - series: carillon_queue_budget_left_seconds{node="a", client="laptop"}
        values: 43800-60x30
      - series: carillon_queue_budget_left_seconds{node="a", client="backend"}
        values: 31536000x30
    promql_expr_test:
      - eval_time: 10m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonQueueBudgetRunsOut", alertstate="firing", client="laptop", severity="warning"}', value: 1}

  - name: streams that exceed the disk budget
    interval: 1m
    input_series:
      - series: carillon_stream_dropped_total{node="a"}
        values: 0x10 5x10
      - series: carillon_disk_budget_reserved_bytes{node="a"}
        values: 100x10 101x10
      - series: carillon_disk_budget_bytes{node="a"}
        values: 100x21
    promql_expr_test:
      - eval_time: 10m
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 15m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonStreamCutBack", alertstate="firing", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonDiskOvercommitted", alertstate="firing", node="a", severity="warning"}', value: 1}

  - name: a disk that is slow, and a store that does not keep up
    interval: 1m
    input_series:
      - series: carillon_log_sync_seconds_bucket{job="c", node="a", le="0.25"}
        values: 0+90x40
      - series: carillon_log_sync_seconds_bucket{job="c", node="a", le="0.5"}
        values: 0+100x40
      - series: carillon_log_sync_seconds_bucket{job="c", node="a", le="+Inf"}
        values: 0+100x40
      - series: carillon_store_writes_slowed{node="a"}
        values: 1x40
      - series: carillon_store_writes_stopped{node="a"}
        values: 64
    promql_expr_test:
      - eval_time: 30m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonDiskSlow", alertstate="firing", job="c", node="a", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarillonStoreHeldBack", alertstate="firing", node="a", severity="warning"}', value: 1}
