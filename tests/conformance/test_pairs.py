"""Every ordered pair of actions keeps the invariants. `make test` runs a sample, and `make rare` the others."""

import zlib

import pytest

from common.testing.conformance.suite import conformance_pairs
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.alertmanager import Alertmanager
from tests.conformance.replicated.adapter import Cache

ADAPTERS = (Etcd, ElasticsearchAdapter, Prometheus, Alertmanager, Cache)
SAMPLE_ONE_IN = 25


def case(adapter, pair):
    """The sample depends only on the names, so a new action does not change which other pairs are in it."""
    name = f"{adapter.__name__}-{pair}"
    second, _, first = pair.split(".")
    is_sampled = first == second or zlib.crc32(name.encode()) % SAMPLE_ONE_IN == 0
    return pytest.param(adapter, pair, id=name, marks=() if is_sampled else pytest.mark.rare)


@pytest.mark.parametrize(
    ("adapter", "pair"), [case(adapter, pair) for adapter in ADAPTERS for pair in conformance_pairs(adapter)]
)
def test_pair(adapter, pair, shared_start):
    shared_start.check_pair(adapter, pair)
