# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Forked workers do not garbage-collect inherited objects."""

from __future__ import annotations

import gc
import multiprocessing

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import workers

from tools.collection_link import ROOT


def frozen() -> int:
    """The number of frozen objects in a new worker."""
    context = multiprocessing.get_context("fork")
    answers = context.SimpleQueue()
    worker = context.Process(target=lambda: answers.put(gc.get_freeze_count()))
    worker.start()
    worker.join()
    return int(answers.get())


def test_only_workers_freeze_the_garbage_collector(monkeypatch) -> None:
    loaded = []
    monkeypatch.setattr(workers.filter_loader, "get", loaded.append)
    before = gc.get_freeze_count()
    assert frozen() == before
    workers.tune()
    assert frozen() > before + 1000
    assert gc.get_freeze_count() == before
    (name,) = loaded
    assert (ROOT / "plugins/filter" / f"{name.removeprefix('quorum.kubernetes.')}.py").exists()
