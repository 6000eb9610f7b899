"""Where an ElasticsearchRestore without a destination looks for its snapshot."""

import msgspec
import pytest

from common.sdk import Destination, Key
from es_operator.api import v1
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.backup.objects import repository_for
from es_operator.restore.observe import locate_snapshot
from tests.support.es.observations import spec_of
from tests.unit.es_operator.restore.test_controller import FakeCaches


def stored(bucket, hour):
    repository = repository_for(Key(v1.KIND.key, "ns", "c"), "uid-c", Destination(bucket=bucket)).name
    return {"key": "k", "repository": repository, "time": f"2026-11-25T0{hour}:00:00Z", "indices": 3}


@pytest.mark.parametrize(
    ("hour", "indices", "source", "bucket"),
    [
        pytest.param(6, [], {}, "hot", id="newer"),
        pytest.param(4, [], {}, "cold", id="older"),
        pytest.param(6, ["logs-*"], {}, "cold", id="fewer indices"),
        pytest.param(6, [], {"key": "k"}, "cold", id="named"),
    ],
)
def test_second_schedule_is_used_if_it_has_the_most_recent_data(hour, indices, source, bucket):
    daily = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}}
    hourly = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "hot"}, "indices": indices}
    caches = FakeCaches()
    caches.add(v1.KIND, "c", spec_of(snapshots=[daily, hourly]), snapshots=[stored("cold", 5), stored("hot", hour)])
    spec = msgspec.convert({"clusterName": "c", "source": source}, ElasticsearchRestoreSpec)
    assert locate_snapshot(spec, "ns", caches.world).destination.bucket == bucket
