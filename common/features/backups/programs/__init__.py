"""The programs that Jobs run: they store, list, verify, copy and prune snapshots."""
