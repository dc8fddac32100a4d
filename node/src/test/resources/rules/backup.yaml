# Which alerts fire when; run by AlertRulesIT with promtool.
rule_files: [../../../../../helm/carillon/rules/backup.yaml]
evaluation_interval: 5m
tests:
  - name: the latest backup of any node counts, and a cluster without backups is ignored
    interval: 5m
    input_series:
      - series: carillon_backup_last_success_timestamp_seconds{job="stale", node="a"}
        values: 1x340
      - series: carillon_backup_last_success_timestamp_seconds{job="fresh", node="a"}
        values: 1x340
      - series: carillon_backup_last_success_timestamp_seconds{job="fresh", node="b"}
        values: 0x288 86400x51
      - series: carillon_backup_last_success_timestamp_seconds{job="none", node="a"}
        values: 0x340
    promql_expr_test:
      - eval_time: 25h
        expr: ALERTS{alertstate="firing"}
        exp_samples: []
      - eval_time: 27h
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - {labels: 'ALERTS{alertname="CarillonBackupStale", alertstate="firing", job="stale", severity="warning"}', value: 1}
