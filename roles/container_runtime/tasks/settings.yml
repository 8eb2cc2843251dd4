# No tasks: the host role imports this file only to load this role's variables.
---
[]
