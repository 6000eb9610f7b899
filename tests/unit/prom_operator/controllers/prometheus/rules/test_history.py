"""A change that would cost a Prometheus its history is rejected. tests/conformance/test_copies.py has whole runs."""

import pytest

from common.workload.copies import COPY_OF
from prom_operator.server.observation.writes import PodWrites, WriteCounters
from tests.support.prom.deployed import Deployed

HOUR_SECONDS = 3600


def promoted(**spec):
    world = Deployed(annotations={COPY_OF: "original"}, **spec)
    world.annotate({COPY_OF: None})
    return world


@pytest.mark.parametrize(
    ("spec", "hours", "refused"),
    [
        ({}, 28, False),
        ({}, 30, True),
        ({"retention": "15d"}, 16 * 24, False),
        ({"retention": "15d"}, 17 * 24, True),
        ({"retentionSize": "500MB"}, 1000, False),
        (
            {"additionalArgs": [{"name": "storage.tsdb.retention.time", "value": "1y"}], "retentionSize": "1GB"},
            99,
            False,
        ),
    ],
)
def test_a_replacement_must_keep_what_any_server_with_its_retention_could_have(spec, hours, refused):
    world = promoted(**spec)
    counters = WriteCounters(0, 1, oldest_sample=world.time - hours * HOUR_SECONDS)
    plan = world.plan_with(writes=(PodWrites("prometheus-x-0", False, counters),))
    assert plan.reasons[0].code == ("HistoryExpires" if refused else "Recreating")


def test_a_copy_stays_one_until_the_age_of_its_samples_is_known():
    plan = promoted().plan_with(writes=(PodWrites("prometheus-x-0"),))
    assert (plan.reasons[0].code, plan.refused) == ("HistoryExpires", True)
