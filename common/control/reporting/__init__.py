"""What a reconcile reports: status, readiness, events and the metrics of conditions."""
