"""Execute the calls of a server's plan."""

from prom_operator.server.act.server import BindingsStatus, BoundResource, act, write_binding

__all__ = ["BindingsStatus", "BoundResource", "act", "write_binding"]
