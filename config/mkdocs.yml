# The manual's web site. bin/site adds the rest of the menu.
site_name: Quorate
docs_dir: pages
use_directory_urls: false
theme:
  name: mkdocs
  # It would be fetched from another server.
  highlightjs: false
nav:
  - Home: README.md
  - Manual: docs/README.md
