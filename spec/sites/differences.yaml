# Intended differences from the last release. README.md has the format.
---
- findings:
    - "refused: * has *, but uses the local folder /var/backups/galera. *"
    - "refused: * hides * of a lower level of Hiera*"
    - "refused: * would get the secret * of cluster *"
  reason: >-
    These were warnings in the Puppet Server's log, while members deleted backups, kept them on their own disks, or got
    another cluster's secrets. docs/module-upgrades.md says what to write instead.
- findings:
    - "refused: *there is no code 'keys_unsupported'*"
  reason: The check member_too_old replaces it. docs/module-upgrades.md has the step.
