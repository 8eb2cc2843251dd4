---
rotate_timeout: 300
