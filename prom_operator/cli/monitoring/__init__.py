"""The check of `triad doctor` that a Prometheus alerts on each cluster, of whichever application."""
