"""What Prometheus supplies for the rehearsal of an edit."""
