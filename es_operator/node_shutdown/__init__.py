"""The records of the node shutdown API, which prepare a node for its restart or removal."""
