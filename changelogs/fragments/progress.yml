---
minor_changes:
  - Slow tasks print their progress to standard error every 30 seconds, with any callback.
  - The cluster summary of the ``timeline`` callback shows at most 20 nodes, starting with those that are NotReady.
