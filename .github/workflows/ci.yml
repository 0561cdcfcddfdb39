# Tests main, tags and pull requests. For a tag, the tested files then become a release.
name: ci
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
# A new push to a pull request makes its running tests obsolete.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
defaults:
  run:
    shell: bash
jobs:
  # The page is built with its public URL.
  site:
    permissions:
      pages: read
    uses: ./.github/workflows/site.yml
  source:
    strategy:
      fail-fast: false
      matrix:
        include:
          - parts: format scripts catalogs lint packages core
          - parts: libraries programs long
          - parts: compat peers lab etcd
          - parts: page trunk
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # `compat` takes the releases from the history.
          fetch-depth: 0
      - uses: ./.github/actions/test
        with:
          parts: ${{ matrix.parts }}
          flags: --thorough
  dist:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    env:
      PLAYGROUND_URL: ${{ needs.site.outputs.url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/test
        with:
          parts: dist
          flags: --thorough
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
  browsers:
    needs: [site, dist]
    strategy:
      fail-fast: false
      matrix:
        include:
          - parts: browser
          - parts: firefox webkit hosted installed size
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    env:
      PLAYGROUND_URL: ${{ needs.site.outputs.url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - uses: ./.github/actions/test
        with:
          parts: ${{ matrix.parts }}
          flags: --thorough
  smoke:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
      - run: cargo build --locked --package raftlab
      - run: .ci/smoke target/debug/raftlab
      # The README's command, which also builds the page.
      - run: cargo xtask test --strict
      - run: cargo xtask test lint
  release:
    needs: [site, source, browsers, smoke]
    if: startsWith(github.ref, 'refs/tags/v')
    permissions:
      contents: write
    uses: ./.github/workflows/release.yml
    with:
      url: ${{ needs.site.outputs.url }}
