---
changelog_nice_yaml: true
changes_file: changelog.yaml
changes_format: combined
keep_fragments: false
mention_ancestor: true
new_plugins_after_name: removed_features
notesdir: fragments
output:
  - file: CHANGELOG.md
    format: md
    global_toc: false
prelude_section_name: release_summary
prelude_section_title: Release summary
sections:
  - - breaking_changes
    - Breaking changes
  - - major_changes
    - Major changes
  - - minor_changes
    - Minor changes
  - - deprecated_features
    - Deprecated features
  - - removed_features
    - Removed features
  - - security_fixes
    - Security fixes
  - - bugfixes
    - Bug fixes
  - - known_issues
    - Known issues
title: quorum.kubernetes
trivial_section_name: trivial
use_fqcn: true
