"""The simulated Elasticsearch, served at real addresses for the fault tests."""
