"""Builders for the etcd operator's tests."""
