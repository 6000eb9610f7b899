"""The observe phase: reads the informer caches and Elasticsearch, and writes nothing."""

from es_operator.observe.cluster import observe

__all__ = ["observe"]
