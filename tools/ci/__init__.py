"""The jobs of the GitHub workflows that use the public repositories. Each takes over a disposable host."""
