"""Start Ansible's plugin loader in a process that has imported the collection as plain Python packages."""

import importlib
from functools import cache

from ansible.plugins.loader import init_plugin_loader


@cache
def load_plugins() -> None:
    """Install Ansible's loader, which then handles all further imports from the collection."""
    # The loader refuses a collection without this attribute, which it sets only on those that it imported itself.
    vars(importlib.import_module("ansible_collections.quorum.kubernetes")).setdefault("_collection_meta", {})
    init_plugin_loader()
