"""The Elasticsearch operator in a simulated cluster."""
