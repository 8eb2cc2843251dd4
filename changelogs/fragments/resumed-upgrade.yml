---
bugfixes:
  - upgrade - a worker that an interrupted run left cordoned is upgraded before the other workers. Until then, it does not
    count as a node that can take evicted pods.
