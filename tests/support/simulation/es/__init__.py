"""The simulation of Elasticsearch."""
