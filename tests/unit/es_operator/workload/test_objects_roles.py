"""A node set without roles gets the default ones, but not merely because the operator was upgraded."""

import json

import msgspec
import pytest

from common.kube.objects import StatefulSet
from es_operator.membership.bootstrap import desired_config_map
from es_operator.upgrade.rules import target_release
from es_operator.workload.objects import workload_manifest
from es_operator.workload.observe import parse_stateful_set
from tests.support.es.observations import asks_for, new, node_set, replaced, running, spec_of

BASIC = ["master", "data", "ingest"]


def reconciled(observed):
    """Return the observation after the StatefulSet was applied, its template, and the settings of that."""
    release = target_release(observed)
    manifest = workload_manifest(observed, observed.layout.groups[0], release, 3)
    stored = parse_stateful_set(msgspec.json.decode(json.dumps(manifest), type=StatefulSet))
    settings = desired_config_map(observed, release)["data"][f"c-es-all-{stored.config}.yml"]
    return replaced(observed, workloads=(stored,)), manifest["spec"]["template"], settings


def created_with(roles):
    observed, template, _ = reconciled(new(spec_of(node_set(roles=roles))))
    return replaced(running(), workloads=observed.workloads), template


def test_the_roles_of_an_earlier_release_stay_until_the_next_rollout():
    observed, released = created_with(BASIC)
    for _ in range(2):
        observed, template, settings = reconciled(observed)
        assert template == released
        assert 'node.roles: ["master","data","ingest"]' in settings
    for spec in (spec_of(restartedAt="now"), spec_of()):
        observed, _, settings = reconciled(asks_for(observed, spec))
        assert "node.roles" not in settings


@pytest.mark.parametrize("roles", [["master", "data"], [*BASIC, "ml"]])
def test_removing_other_roles_from_the_spec_gives_the_defaults(roles):
    assert "node.roles" not in reconciled(created_with(roles)[0])[2]
