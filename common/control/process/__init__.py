"""The operator process: its caches, its namespaces, leader election, health checks and logs."""
