"""Point-in-time restore: replays a continuous backup onto a snapshot file, without a running etcd."""
