"""The conformance suite of the Elasticsearch operator."""
