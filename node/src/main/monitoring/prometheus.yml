global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [rules/*.yaml]      # relative to this file
scrape_configs:
  - job_name: carillon          # one job for each cluster
    static_configs:
      - targets: [10.0.0.1:9464, 10.0.0.2:9464, 10.0.0.3:9464]
alerting:
  alertmanagers:
    - static_configs:
        - targets: [localhost:9093]
