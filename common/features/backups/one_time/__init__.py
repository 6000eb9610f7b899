"""The operator's part in the resources that run once: on-demand snapshots and restores."""
