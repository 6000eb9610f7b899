"""Effects: executes the calls of a plan after checking their preconditions."""

from etcd_operator.act.cluster import act

__all__ = ["act"]
