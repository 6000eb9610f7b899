"""The resource kinds of monitoring.coreos.com, and the snapshot and restore kinds of data.triad.dev."""
