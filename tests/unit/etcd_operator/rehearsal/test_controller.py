"""What the copy starts on, and which exits of its members count as crashes."""

import msgspec
import pytest

from common.sdk import STATEFUL_SET, StatefulSet
from etcd_operator.api import v1
from etcd_operator.rehearsal.controller import REHEARSAL_APPLICATION, current_spec
from etcd_operator.workload.names import IMAGE_ANNOTATION, VERSION_ANNOTATION
from tests.support.etcd.resources import Cluster


@pytest.mark.parametrize(("deployed", "image"), [("quay.io/coreos/etcd:v3.5.35", None), ("own:old", "own:old")])
def test_copy_starts_on_the_deployed_release_while_an_upgrade_waits(deployed, image):
    cluster = Cluster()
    key = cluster.add(v1.KIND, "db", {"version": "3.6.16"})
    annotations = {VERSION_ANNOTATION: "3.5.35", IMAGE_ANNOTATION: deployed}
    stateful_set = {"metadata": {"name": "db", "namespace": "default", "annotations": annotations}, "spec": {}}
    cluster.world.store(STATEFUL_SET).put(msgspec.json.decode(msgspec.json.encode(stateful_set), type=StatefulSet))
    spec = current_spec(cluster.world.resource(key), cluster.world)
    assert (spec.version, spec.image) == ("3.5.35", image)


def test_pod_that_starts_before_its_member_is_added_has_not_crashed():
    assert REHEARSAL_APPLICATION.is_expected_exit('{"error":"error validating peerURLs: member count is unequal"}')
    assert not REHEARSAL_APPLICATION.is_expected_exit('{"msg":"failed to verify flags"}')
