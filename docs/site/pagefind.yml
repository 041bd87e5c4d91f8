site: site
glob: "**/index.html"
root_selector: article
exclude_selectors: [.headerlink]
quiet: true
