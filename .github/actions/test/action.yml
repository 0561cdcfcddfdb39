# For a Debian container: as root there, `xtask` installs all three browsers and their fonts.
name: test
description: Runs parts of `cargo xtask test`, with a cache of their own
inputs:
  parts:
    description: The names of the parts
    required: true
  flags:
    description: More flags of the command, such as `--thorough`
    default: ""
runs:
  using: composite
  steps:
    - name: Let git read the history, which belongs to the runner's user
      shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # For trunk, two versions of Go, and etcd.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - name: Install the toolchain of rust-toolchain.toml
      shell: bash
      run: rustup toolchain install
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.parts }}
        cache-on-failure: true
    - shell: bash
      run: cargo xtask test --strict --built ${{ inputs.flags }} ${{ inputs.parts }}
    - name: Keep the screenshots and URLs of failed browser tests
      if: failure()
      uses: actions/upload-artifact@v7
      with:
        name: failures of ${{ inputs.parts }}
        path: target/failures
        if-no-files-found: ignore
