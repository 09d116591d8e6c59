---
version: 5
hierarchy:
  - name: The site
    data_hash: yaml_data
    paths: [secrets.yaml, common.yaml]
