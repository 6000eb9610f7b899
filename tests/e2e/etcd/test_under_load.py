"""Upgrading and resizing under heavy load loses no write, and a retry hides almost every failed request."""

import pytest

from tests.bench import applications

MAX_FAILED_SHARE = 0.001
"""None fail on an idle machine, but on a busy one a retry may come too late."""


@pytest.mark.long
@pytest.mark.parametrize("operation", [applications.upgrade, applications.resize])
def test_clients_keep_working(etcd, operation):
    figures = operation(etcd)  # raises if an acknowledged write is lost, or a read or watch is inconsistent
    assert figures["failed_after_retry"] <= MAX_FAILED_SHARE * figures["requests"], figures
