"""Bootstrapping a cluster, and adding, draining, replacing and removing nodes."""
