"""A namespace that admits the members also admits them during a restore."""

import pytest
from msgspec.structs import replace

from common.resources.fields import Resources
from etcd_operator.analyze import analyze
from tests.support.etcd.observations import applied, cluster
from tests.unit.etcd_operator.restore.test_stages import under_way, written_by

RELEASED = {"requests": {"cpu": "50m", "memory": "96Mi"}}


def init_resources(resources, *, finished=False, template=None):
    observed = under_way(cluster("abc", ephemeral=True, known=finished), "Restoring", served_since=float(finished))
    observed = replace(
        observed,
        spec=replace(observed.spec, resources=Resources(**resources), pod_template=template or {}),
        record=replace(observed.record, recovery=written_by(analyze(observed))),
        stateful_set=replace(observed.stateful_set, restore_image="triad:old", restore_resources=RELEASED),
    )
    return [c["resources"] for c in applied(observed, "StatefulSet")["spec"]["template"]["spec"]["initContainers"]]


@pytest.mark.parametrize(("member", "restore"), [("1Gi", "1Gi"), ("128Mi", "256Mi")])
def test_restore_containers_have_the_limits_of_the_member(member, restore):
    given = {"requests": {"cpu": "1"}, "limits": {"cpu": "2", "memory": member}}
    assert init_resources(given) == [given | {"limits": {"cpu": "2", "memory": restore}}] * 3


def test_limits_in_the_pod_template_count():
    template = {"spec": {"containers": [{"name": "etcd", "resources": {"limits": {"cpu": "2"}}}]}}
    assert [found["limits"] for found in init_resources({}, template=template)] == [{"cpu": "2"}] * 3


def test_finished_restore_keeps_its_resources():
    """A new template would replace the ephemeral members when the operator is upgraded."""
    assert init_resources({"limits": {"cpu": "2"}}, finished=True) == [RELEASED] * 3
