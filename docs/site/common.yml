# Zensical's settings that en.yml and ru.yml share. build.py runs it in a copy of this folder.

validation:
  invalid_links: true
  invalid_link_anchors: true

plugins:
  - search:
      enabled: false # Pagefind replaces it, to find other forms of a word

theme:
  variant: classic
  custom_dir: theme
  font: false
  logo: icon.svg
  favicon: icon.svg
  palette:
    primary: custom
    accent: custom
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
extra_css: [site.css]

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists # a list may begin with any number, as on GitHub
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } } # GitHub's anchors

extra:
  repository_url: !ENV [DOCS_REPOSITORY_URL, ""]
