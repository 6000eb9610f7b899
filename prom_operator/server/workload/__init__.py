"""The shards of a server, with their StatefulSets, pods and web configuration."""
