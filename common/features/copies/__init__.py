"""The lasting copy that a restore creates: when a new cluster is one, and how its spec is isolated."""
