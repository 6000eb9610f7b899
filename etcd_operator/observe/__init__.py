"""Reads the caches and queries etcd to build an Observation."""
