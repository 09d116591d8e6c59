# Intended differences between a release and the one before it. README.md has the format.
---
- release: 0.7.0
  nodes: outside the cluster of galera::site
  findings:
    - "refused: * needs *. The secrets of galera::site are for cluster *"
    - "vanished: galera::site.repository.rclone_options.client-pass in Galera_backup[*] rclone_options.client-pass"
  reason: >-
    The nodes of another cluster could read and delete the site's backups, so they no longer get its key and
    credentials. docs/module-upgrades.md says how to give them their own.

- release: 0.7.0
  findings:
    - "vanished: galera::site.repository.s3_* in Galera_backup[*] s3_*"
    - "vanished: galera::site.repository.sftp_p* in Galera_backup[*] sftp_p*"
  reason: >-
    A backup or a replica with a repository of its own no longer gets the site's credentials for another kind of
    storage, which it never used.
