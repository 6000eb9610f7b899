"""Restarting and stopping replicas, and keeping those of earlier operators running."""
