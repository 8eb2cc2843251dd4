"""Sphinx's settings. The source directory is the clone, so the pages' relative links work here as on a Git host."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

project = html_title = "quorum.kubernetes"
extensions = ["myst_parser", "tools.manual.navigation"]

root_doc = "README"
include_patterns = ["*.md", "docs/*.md", "roles/*/README.md", "lab/README.md"]
exclude_patterns = [".*", "build"]  # .ansible links back to the clone

myst_heading_anchors = 4
smartquotes = False  # would turn --check into a dash
highlight_language = "text"

html_theme = "furo"
html_static_path = ["static"]
html_css_files = ["manual.css"]
html_copy_source = html_show_copyright = html_use_index = False
html_search_scorer = str(Path(__file__).with_name("scorer.js"))
