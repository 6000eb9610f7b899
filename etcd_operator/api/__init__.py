"""The etcd resource kinds. data.triad.dev/v1 is the hub, and the two legacy groups convert to it."""
