"""The incremental snapshot format, which docs/prometheus/snapshot-format.md describes."""
