# Tests main, tags and pull requests. The tested files are then published, as the page or as a release.
name: ci
on:
  push:
    branches: [main]
    tags: ["v*"]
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
  # The page is built with its public URL.
  site:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    outputs:
      has-pages: ${{ steps.pages.outputs.url != '' }}
      url: ${{ vars.PLAYGROUND_URL || steps.pages.outputs.url }}
    steps:
      - id: pages
        if: github.event_name != 'pull_request'
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow") | .html_url') && [ -n "$url" ]; then
            echo "url=$url" >> "$GITHUB_OUTPUT"
          else
            echo "::warning title=The page is not published::Choose Settings › Pages › Source: GitHub Actions, then run this workflow again."
          fi
        env:
          GH_TOKEN: ${{ github.token }}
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
    timeout-minutes: 60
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
  dist:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
      - uses: actions/upload-artifact@v5
        with:
          name: dist
          path: dist
          include-hidden-files: true
  browsers:
    needs: [site, dist]
    strategy:
      fail-fast: false
      matrix:
        include:
          - parts: browser
          - parts: firefox webkit installed size
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    env:
      PLAYGROUND_URL: ${{ needs.site.outputs.url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          name: dist
          path: dist
      - uses: ./.github/actions/test
        with:
          parts: ${{ matrix.parts }}
  smoke:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - uses: Swatinem/rust-cache@v2
      - run: cargo build --locked --package raftlab
      - run: .ci/smoke target/debug/raftlab
      - run: cargo xtask test lint
      - run: cargo xtask build
  # The page does not wait for `smoke`, because nothing in it is built on those systems.
  pages:
    needs: [site, source, browsers]
    if: github.ref == 'refs/heads/main' && needs.site.outputs.has-pages == 'true'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v6
        with:
          name: dist
          path: dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
  release:
    needs: [site, source, browsers, smoke]
    if: startsWith(github.ref, 'refs/tags/v')
    permissions:
      contents: write
    uses: ./.github/workflows/release.yml
    with:
      url: ${{ needs.site.outputs.url }}
