# Publishes the branch main on GitHub Pages. Switch it on once: Settings › Pages › Source: GitHub Actions.
# ci.yml calls this workflow after the tests.
name: pages
on: workflow_call
permissions:
  contents: read
  pages: write
  id-token: write
jobs:
  # A fork that has not enabled Pages skips the next job, and stays green.
  settings:
    runs-on: ubuntu-24.04
    outputs:
      source: ${{ steps.read.outputs.source }}
    steps:
      - id: read
        run: |
          has_pages=$(gh api "repos/$GITHUB_REPOSITORY" --jq .has_pages)
          if [ "$has_pages" = true ]; then
            gh api "repos/$GITHUB_REPOSITORY/pages" --jq '"source=" + .build_type' >> "$GITHUB_OUTPUT"
          fi
        env:
          GH_TOKEN: ${{ github.token }}
  publish:
    needs: settings
    if: needs.settings.outputs.source == 'workflow'
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - id: pages
        uses: actions/configure-pages@v6
      # rustup takes the toolchain that rust-toolchain.toml names; everything else `xtask` installs.
      - run: cargo xtask dist
        env:
          PLAYGROUND_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
