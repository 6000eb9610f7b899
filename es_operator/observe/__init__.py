"""The observe phase: reads the informer caches and Elasticsearch, and writes nothing."""
