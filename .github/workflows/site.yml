# Finds the public URL of the page, which ci.yml and pages.yml need before they build it.
name: site
on:
  workflow_call:
    outputs:
      has-pages:
        description: '"true" if GitHub Pages accepts the page from a workflow'
        value: ${{ jobs.find.outputs.has-pages }}
      url:
        description: The public URL of the page, if it has one
        value: ${{ jobs.find.outputs.url }}
permissions:
  pages: read
jobs:
  find:
    runs-on: ubuntu-24.04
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
            echo "::warning title=The page is not published::Choose Settings › Pages › Source: GitHub Actions, then Actions › pages › Run workflow."
          fi
        env:
          GH_TOKEN: ${{ github.token }}
