# Scrapes three standalone servers. See docs/setups/fixed-members.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [atomix-rules.yml]

scrape_configs:
  # Give each cluster a job of its own, and list all of its members.
  - job_name: atomix
    metrics_path: /actuator/prometheus
    static_configs:
      # For the StatefulSet in the namespace "shop": atomix-0.atomix.shop.svc:8080, and so on.
      - targets: [atomix1.internal:8080, atomix2.internal:8080, atomix3.internal:8080]
