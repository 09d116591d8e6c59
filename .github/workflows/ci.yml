---
# Tests every change. For a tag source-VERSION it also runs the gate, and then publishes the release; the tag vVERSION
# belongs to the compiled release. Started by hand, it runs all long tests instead, and publishes nothing.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ['source-*']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        command: >-
          ${{ fromJSON(
            github.event_name == 'workflow_dispatch' && '[
              "./run-tests rotation --shard 1/8", "./run-tests rotation --shard 2/8",
              "./run-tests rotation --shard 3/8", "./run-tests rotation --shard 4/8",
              "./run-tests rotation --shard 5/8", "./run-tests rotation --shard 6/8",
              "./run-tests rotation --shard 7/8", "./run-tests rotation --shard 8/8"]' ||
            github.ref_type == 'tag' && '[".ci/run", "./run-tests release"]' || '[".ci/run"]') }}
    container:
      image: ruby:4.0-slim-bookworm
      # The lab boots systemd containers on loop devices, and its overlays need an ordinary file system below them.
      options: --privileged --init --cgroupns=host
      volumes: ['/dev:/dev', '/mnt:/var/tmp']
    steps:
      - name: Install Git
        run: |
          chmod 1777 /var/tmp
          apt-get -qq update && apt-get -qq install --no-install-recommends bzip2 ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests take earlier releases from the history
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: matrix.command != '.ci/run'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/galera-lint-cpp
          key: compiled-${{ matrix.command }}-${{ hashFiles('native/**', 'cmake/**') }}
          restore-keys: compiled-${{ matrix.command }}-
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ strategy.job-index }}
          path: build/test-results

  # The lab's scenarios from-git and from-archive run this job's tools (lab/lib/lab/site/module_repository.rb).
  release:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container: ruby:4.0-slim-bookworm
    concurrency: release
    permissions:
      contents: write
    steps:
      - name: Install Git
        run: |
          apt-get -qq update && apt-get -qq install --no-install-recommends ca-certificates gh git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global user.name 'github-actions[bot]'
          git config --global user.email 'github-actions[bot]@users.noreply.github.com'
      - uses: actions/checkout@v7
      - run: tools/install-dependencies
      - run: tools/verify-tag "$GITHUB_REF_NAME"
      - run: tools/build-release --arm64
      - run: tools/release-notes "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >build/notes.md
      - run: tools/release-branch --push origin pkg/*.tar.gz
      - name: Publish the archives, their checksums and the bill of materials
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "v${GITHUB_REF_NAME#source-}" --verify-tag --notes-file build/notes.md pkg/*
