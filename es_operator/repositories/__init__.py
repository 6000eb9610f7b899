"""What nodes and Jobs need in order to reach a snapshot repository."""
