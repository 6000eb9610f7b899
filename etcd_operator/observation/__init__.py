"""Observed state, calls and persisted state. This package holds data only."""

from typing import TYPE_CHECKING

# At run time common/compat.py resolves the name on first use: Job pods do not need it, and it costs them 20 MB.
if TYPE_CHECKING:
    from etcd_operator.observation.cluster import Observation

__all__ = ["Observation"]
