# Publishes the page of main on GitHub Pages. It does not wait for ci.yml, so that a problem with Go, etcd or another
# browser cannot hold the page back.
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
# The runs wait for each other, so that an older page never replaces a newer one.
concurrency:
  group: pages-${{ github.ref }}
jobs:
  site:
    if: github.ref == 'refs/heads/main'
    permissions:
      pages: read
    uses: ./.github/workflows/site.yml
  build:
    needs: site
    if: needs.site.outputs.has-pages == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
          parts: libraries dist hosted
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  # A job of its own, so that the build and its dependencies have no permission to deploy.
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
