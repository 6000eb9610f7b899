"""PrometheusSnapshot resources, with their schedules and drills."""
