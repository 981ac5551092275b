# Runs every shard of CI side by side (CONTRIBUTING.md, "Tiers"). On a single computer, .ci/shard chooses one.
name: tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
    # .ci/install is written for Debian. Ray's network namespace needs the further privileges.
    container:
      image: debian:12
      options: --cap-add=SYS_ADMIN --cap-add=NET_ADMIN --init
    steps:
      # Debian's usual cargo is too old for Quint Connect.
      - name: Install what the checkout needs, and a recent Rust
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates curl git bzip2 cargo-web
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run one shard
        run: git config --global --add safe.directory "$PWD" && bash .ci/run
        env:
          SHARD: ${{ matrix.shard }}
