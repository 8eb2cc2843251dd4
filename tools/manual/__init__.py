"""The manual as a static site: `make site`."""
