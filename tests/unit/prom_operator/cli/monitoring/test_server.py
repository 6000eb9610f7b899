from types import SimpleNamespace

import pytest

from prom_operator.cli.monitoring.server import Server
from tests.support.cli.samples import sample

RUNNING = {"metadata": {"ownerReferences": [{"uid": "uid-db"}]}, "status": {"readyReplicas": 1}}


@pytest.mark.parametrize(
    ("verdict", "shards", "message"),
    [
        ({"warnings": [{"reason": "ReloadFailed"}]}, 1, "failed to load"),
        ({"state": "Degraded", "blockers": [{"reason": "OutOfMemoryLoop"}]}, 1, "is Degraded: OutOfMemoryLoop"),
        ({}, 2, "only a part of the targets"),
    ],
)
def test_a_ready_pod_is_not_enough(verdict, shards, message):
    fake_survey = SimpleNamespace(
        verdict=lambda _: {"state": "Ready", "warnings": [], "forbidden": []} | verdict,
        by_namespace=lambda *_: {"shop": [RUNNING]},
    )
    prometheus = sample("prometheus")
    prometheus.spec["shards"] = shards
    (gap,) = Server(fake_survey, prometheus).state_gaps()
    assert message in gap.message
