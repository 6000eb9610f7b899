"""The fixtures of the Prometheus operator's integration tests."""

from tests.integration.prom.conftest import api, space, spaces, start

__all__ = ["api", "space", "spaces", "start"]
