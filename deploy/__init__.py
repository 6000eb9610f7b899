"""Manifests and the chart, and the tools that install triad, run its demo and start a local cluster."""
