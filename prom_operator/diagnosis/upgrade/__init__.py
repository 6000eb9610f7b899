"""What an upgrade changes for the objects of a server. Source: "Prometheus 3.0 migration guide"."""
