"""The Elasticsearch operator."""
