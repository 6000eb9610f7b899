"""The act phase: executes the calls of a plan after rechecking their preconditions."""

from es_operator.act.cluster import act

__all__ = ["act"]
