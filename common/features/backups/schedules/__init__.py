"""The operator's part in scheduled snapshots and drills: observation, rules and metrics."""
