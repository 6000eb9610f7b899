"""Classes: the defaults and limits that a platform team sets once for many clusters.

A cluster's reconcile stores what it has taken from its class as a record in the status, and decoding merges that
record under the spec, so every reader sees the same effective spec. `choice` decides which record is next. A running
cluster takes a revision only when the status of its class admits it, which `waves` decides in the class's reconcile.
"""
