"""Divides the pairs of actions between `make test` and `make pairs`."""

import zlib

import pytest

from common.testing.conformance.suite import conformance_pairs
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.postgres.adapter import Postgres
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.alertmanager import Alertmanager
from tests.conformance.replicated.adapter import Cache

ADAPTERS = (Etcd, ElasticsearchAdapter, Prometheus, Alertmanager, Cache, Postgres)


def is_sampled(adapter, pair):
    """Each action meets itself in every application, and any other pair is assigned to one of them.

    The assignment depends only on the name, so a new action does not change which other pairs run.
    """
    second, _, first = pair.split(".")
    return first == second or adapter is ADAPTERS[zlib.crc32(pair.encode()) % len(ADAPTERS)]


def pairs_of(adapters, *, sampled):
    """Return the parameters `adapter` and `pair` of a test, grouped by adapter."""
    return [
        pytest.param(adapter, pair, id=f"{adapter.__name__}-{pair}")
        for adapter in adapters
        for pair in conformance_pairs(adapter)
        if is_sampled(adapter, pair) == sampled
    ]
