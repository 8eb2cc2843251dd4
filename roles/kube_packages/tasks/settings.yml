# Without a task: role host only needs the variables of this role.
---
[]
