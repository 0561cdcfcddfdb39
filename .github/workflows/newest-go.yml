# `raftlab test --lab` changes a few lines of Go's runtime, and students install the newest Go. ci.yml keeps fixed
# versions, so this workflow notices a release that needs a change in core/cli/src/lab/toolchain.rs.
name: newest-go
on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  lab:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          check-latest: true
          cache: false
      - run: "cargo test --locked --package raftlab --test cli -- --ignored --test-threads=1 lab::"
