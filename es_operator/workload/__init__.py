"""The node groups with their StatefulSets, pods, Services and ConfigMap."""
