"""Builders and fakes for the Elasticsearch operator's tests."""
