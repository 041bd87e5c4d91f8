# Publishing needs "GitHub Actions" as the source in the repository's Settings > Pages.
name: Documentation
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: docs-${{ github.ref }}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read # the site's address
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: pages
        if: github.event_name == 'push'
        uses: actions/configure-pages@v5
      - run: make docs-site
        env:
          DOCS_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
          DOCS_URL_EN: ${{ steps.pages.outputs.base_url || 'http://localhost' }}/
          DOCS_URL_RU: ${{ steps.pages.outputs.base_url || 'http://localhost' }}/ru/
      - uses: actions/upload-pages-artifact@v4
        with:
          path: build/site

  publish:
    if: github.event_name == 'push'
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write # proves to Pages where the files come from
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
