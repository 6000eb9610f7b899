"""Clients for the Elasticsearch REST API."""
