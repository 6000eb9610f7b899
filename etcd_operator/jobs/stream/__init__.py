"""Continuous backup: the stored format, its reader, and the streamer. See docs/etcd/stream-format.md."""
