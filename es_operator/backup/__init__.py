"""Snapshots: schedules and ElasticsearchSnapshot resources."""
