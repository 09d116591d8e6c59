---
galera::backup::packages: ['mariadb-backup', 'rclone', 'zstd']

lookup_options:
  '^galera::(backups::instances|orchestrator::postgresql_password)$':
    convert_to: Sensitive
  '^galera::replica::(key|s3_(access_key_id|secret_access_key|session_token|proxy)|sftp_(private_key|password))$':
    convert_to: Sensitive
  '^galera::(member|replica)::extra_options$':
    merge: deep
