"""The StatefulSet with its pods, Services and Secrets, and etcd's flags."""
