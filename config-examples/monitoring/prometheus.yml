rule_files: [quorate.rules.yml]
scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["10.77.0.1:7485", "10.77.0.2:7485", "10.77.0.3:7485"]
