---
# Tests every change, and publishes a release for a tag source-VERSION. The tag vVERSION belongs to the compiled release.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ['source-*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        # The shards of the release tier run only for a tag.
        shard: ${{ fromJSON(github.ref_type == 'tag' && '[0, 1, 2, 3, 4, 5, 6]' || '[0]') }}
    container:
      image: debian:12
      # The lab boots systemd containers on loop devices, and its overlays need an ordinary file system below them.
      options: --privileged --init --cgroupns=host
      volumes: ['/dev:/dev', '/mnt:/var/tmp']
    steps:
      - name: Install Git
        run: |
          chmod 1777 /var/tmp
          apt-get -qq update && apt-get -qq install --no-install-recommends bzip2 ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the tests take earlier releases from the history
          persist-credentials: false
      - if: matrix.shard != 0
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/galera-lint-cpp
          key: compiled-${{ strategy.job-index }}-${{ hashFiles('native/**', 'cmake/**') }}
          restore-keys: compiled-${{ strategy.job-index }}-
      - if: matrix.shard == 0
        run: .ci/run
      - if: matrix.shard != 0
        run: ./run-tests release --shard ${{ matrix.shard }}/6
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-logs-${{ strategy.job-index }}
          path: build/test-results

  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    concurrency: release
    permissions:
      contents: write
    steps:
      - name: Install Git
        run: |
          apt-get -qq update && apt-get -qq install --no-install-recommends ca-certificates gh git jq
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global user.name 'github-actions[bot]'
          git config --global user.email 'github-actions[bot]@users.noreply.github.com'
      - uses: actions/checkout@v4
      - name: Compare the tag with metadata.json
        run: |
          version=$(jq --raw-output .version metadata.json)
          if [[ $GITHUB_REF_NAME != "source-$version" ]]; then
            echo "metadata.json has version $version, so the tag must be source-$version" >&2
            exit 1
          fi
      - name: Build the archive
        run: |
          tools/install-dependencies --build
          tools/build-release
      - name: Push the release branch
        run: tools/release-branch --push origin pkg/*.tar.gz
      - name: Publish the archive, its checksum and its bill of materials
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "v${GITHUB_REF_NAME#source-}" --verify-tag --notes "Built from $GITHUB_SHA." pkg/*
