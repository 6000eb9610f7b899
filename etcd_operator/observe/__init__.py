"""Reads the caches and queries etcd to build an Observation."""

from etcd_operator.observe.cluster import observe

__all__ = ["observe"]
