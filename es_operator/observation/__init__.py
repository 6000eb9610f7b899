"""Observed state, calls and persisted state. This package holds data only."""

from es_operator.observation.cluster import Observation

__all__ = ["Observation"]
