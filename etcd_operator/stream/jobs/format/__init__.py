"""The stored form of a continuous backup, and its reader and retention. See docs/etcd/stream-format.md."""
