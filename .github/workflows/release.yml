# Publishes a version on GitHub when it is tagged: `git tag v0.2.0`. It has `raftlab` for Linux, macOS and Windows with
# the page inside, the page as one file, the npm package, and checksums. ci.yml calls this workflow after the tests.
name: release
on:
  workflow_call:
    inputs:
      url:
        description: The public URL of the page, if it has one
        type: string
permissions:
  contents: read
env:
  PLAYGROUND_URL: ${{ inputs.url }}
jobs:
  page:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          # `cargo install --git` cannot fetch from a shallow clone.
          fetch-depth: 0
      - name: The tag is the version in Cargo.toml
        run: grep -x "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - name: The packages can be installed
        run: cargo xtask packages --built
      - run: mkdir out && mv dist/raft-playground.html dist/licences.txt target/package/*.tgz out
      - uses: actions/upload-artifact@v7
        with:
          name: release-page
          path: out
  raftlab:
    needs: page
    strategy:
      matrix:
        include:
          # With musl, the program contains its C library, and starts on any Linux.
          - { runner: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { runner: macos-15, target: aarch64-apple-darwin }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    env:
      TARGET: ${{ matrix.target }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release-page
          path: target/page
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install --yes musl-tools
          echo "CC_${TARGET//-/_}=musl-gcc" >> "$GITHUB_ENV"
      - run: cargo xtask archive "$TARGET" --dist target/page
      - name: The program of the archive starts on a Linux of 2019
        if: runner.os == 'Linux'
        run: |
          mkdir unpacked
          tar -xzf "target/package/raftlab-$TARGET.tar.gz" -C unpacked
          docker run --rm --network none --volume "$PWD/unpacked:/raftlab:ro" debian:10-slim /raftlab/raftlab check '#demo=figure-8'
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.target }}
          path: target/package/raftlab-${{ matrix.target }}.tar.gz
  publish:
    needs: raftlab
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
          path: files
      - name: Publish with checksums
        run: |
          cd files
          sha256sum -- * > SHA256SUMS
          cat SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes -- *
        env:
          GH_TOKEN: ${{ github.token }}
