"""Hibernation: stops a cluster's pods, keeps its volumes and suspends its schedules."""
