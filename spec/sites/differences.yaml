# Intended differences from the last release. README.md has the format.
--- []
