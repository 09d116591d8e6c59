# Intended differences from the last release. README.md has the format.
---
- findings:
    - "vanished: * in Exec[remove the earlier scripts of *] *"
  reason: A member that has run 0.9.0 no longer has those scripts.
