"""Elasticsearch in a simulated world."""
