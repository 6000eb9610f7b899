"""The fields that wait for a rehearsal, and those that do not."""

import pytest

from es_operator.api.upgrade_policy import UPGRADE_POLICY as ES
from etcd_operator.api.upgrade_policy import UPGRADE_POLICY as ETCD
from prom_operator.api.upgrade_policy import UPGRADE_POLICY as PROMETHEUS

BEFORE = {"version": "8.19.0", "paused": True, "nodeSets": [{"name": "a", "count": 3}]}


@pytest.mark.parametrize("policy", [ES, ETCD, PROMETHEUS])
def test_the_policy_names_fields_of_the_spec(policy):
    paths = (*policy.immediate_fields, *policy.image_fields, policy.containers_field)
    fields = {path.partition(".")[0].removesuffix("[]") for path in paths}
    assert fields <= set(policy.cluster_kind.spec.__struct_encode_fields__)


def test_a_node_set_scales_without_its_new_settings():
    edited = {"version": "9.2.0", "nodeSets": [{"name": "a", "count": 5, "config": {"new": 1}}]}
    assert ES.with_immediate_fields(BEFORE, edited) == {"version": "8.19.0", "nodeSets": [{"name": "a", "count": 5}]}
    assert ES.waiting_fields(edited) == {"version": "9.2.0", "nodeSets": [{"name": "a", "config": {"new": 1}}]}


def test_a_node_set_does_not_shrink_while_its_replacement_waits():
    edited = {**BEFORE, "nodeSets": [{"name": "a", "count": 1}, {"name": "b", "count": 2}]}
    assert ES.with_immediate_fields(BEFORE, edited) == BEFORE


def test_the_image_of_a_sidecar_is_not_part_of_the_release():
    spec = {"version": "v3.5.0", "containers": [{"name": "proxy", "image": "proxy:2"}]}
    assert PROMETHEUS.release(spec) == {"spec.version": "3.5.0"}
