---
bundle_repositories: []
