# Tests each push and pull request. The page and a release are published only after these tests have passed.
name: ci
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
# The runs of a branch wait for each other, so that an older page never replaces a newer one.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
defaults:
  run:
    shell: bash
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # As root on Debian, `xtask` installs all three browsers and their fonts. rustup follows rust-toolchain.toml.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          # `compat` takes the releases from the history, and is left out without them.
          fetch-depth: 0
          persist-credentials: false
      - name: Let git read the history, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      # For two versions of Go, and etcd.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run
  smoke:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - run: cargo build --locked --package raftlab
      - run: .ci/smoke target/debug/raftlab
  pages:
    needs: [test, smoke]
    if: github.ref == 'refs/heads/main'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
  release:
    needs: [test, smoke]
    if: startsWith(github.ref, 'refs/tags/v')
    permissions:
      contents: write
    uses: ./.github/workflows/release.yml
