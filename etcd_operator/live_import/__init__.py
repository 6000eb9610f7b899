"""Taking over a running cluster."""
