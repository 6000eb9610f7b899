"""Each validation error has its own reason and says how to fix the spec."""

from typing import Any

import msgspec
import pytest

from common.control.plan import Plan, Refused, SpecFinding
from es_operator.analyze import analyze
from es_operator.cluster.environment import Environment
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import ClusterRecord
from es_operator.membership.bootstrap import desired_config_map
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import asks_for, new, node_set, replaced, running, spec_of


def refusal(observed: Observation) -> str:
    try:
        plan = analyze(observed)
    except Refused as refused:  # for a cluster that does not exist yet
        plan = Plan(refused=True, reasons=(refused.reason,))
    assert plan.refused
    assert "\n" not in plan.reasons[0].message
    return plan.reasons[0].code


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        (spec_of(version="latest"), "InvalidSpec"),
        (spec_of(version="latest", paused=True), "InvalidSpec"),
        (spec_of(version="2.4.6"), "VersionTooOld"),
        (spec_of(version="{{ 7 * 7 }}"), "InvalidSpec"),
        (spec_of(node_set(count=0)), "NoMasters"),
        (spec_of(node_set(roles=["data"])), "NoMasters"),
        (spec_of(node_set(roles=["master"])), "NoDataNodes"),
        (spec_of(node_set(roles=["master", "voting_only"]), node_set("d", roles=["data"])), "NoMasters"),
        (spec_of(node_set(roles=["master", "data_hot"])), "NoDataNodes"),
        (spec_of(node_set(), node_set()), "NamesCollide"),
        (spec_of(node_set(zones=["a.b", "a-b"])), "NamesCollide"),
        (spec_of(node_set(roles=["master", "data_hot"]), version="7.9.3"), "RoleUnknown"),
        (spec_of(node_set(roles=["master", "data", "ml"]), version="7.8.1"), "RoleUnknown"),
        (spec_of(node_set(), node_set("v", roles=["voting_only"])), "RoleIncomplete"),
        (spec_of(node_set(heap="2g", resources={"limits": {"memory": "2Gi"}})), "HeapTooLarge"),
        (spec_of(node_set(javaOptions="-Xms1g -Xmx1g", resources={"limits": {"memory": "1Gi"}})), "HeapTooLarge"),
        (spec_of(node_set(config={"node.name": "x"})), "SettingReserved"),
        (spec_of(node_set(), config={"discovery": {"type": "single-node"}}), "SettingReserved"),
        (spec_of(node_set(resources={"limits": {"memory": "0"}})), "AmountInvalid"),
    ],
)
def test_each_invalid_spec_has_a_reason(spec: dict[str, Any], code: str) -> None:
    assert refusal(new(spec)) == code


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"master-node-replicas": 0}, "NoMasters"),
        ({"data-node-replicas": 0}, "NoDataNodes"),
        ({"elastic-search-image": "elasticsearch"}, "VersionUnknown"),
        ({"data-volume-size": "ten gigabytes"}, "AmountInvalid"),
        ({"resources": {"limits": {"memory": "lots"}}}, "AmountInvalid"),
        (
            {"zones": ["a"], "storage": {"storage-class-provisioner": "p", "volume-reclaim-policy": "Burn"}},
            "ReclaimPolicyUnknown",
        ),
    ],
)
def test_legacy_resource_is_validated_without_a_schema(change: dict[str, Any], code: str) -> None:
    spec = {"master-node-replicas": 3, "data-node-replicas": 3, "elastic-search-image": "elasticsearch:8.19.0"}
    assert refusal(new({**spec, **change}, "2017")) == code


def test_name_that_is_too_long_for_pods_is_refused() -> None:
    assert refusal(new(name="a" * 50)) == "NameTooLong"
    assert refusal(new(name="1.es")) == "NameNotUsable"
    assert analyze(new(name="a" * 40)).steps


def test_a_heap_that_fits_is_accepted() -> None:
    assert analyze(new(spec_of(node_set(heap="1g", resources={"limits": {"memory": "2Gi"}})))).steps


def test_a_missing_secret_is_named() -> None:
    missing = SpecFinding("SecretMissing", "Secret pull does not exist", "spec.imagePullSecrets[0]")
    observed = replaced(new(), environment=Environment(missing_secrets=(missing,)))
    assert refusal(observed) == "SecretMissing"


@pytest.mark.parametrize("version", ["6.8.23", "7.17.29", "9.2.0"])
def test_data_nodes_cannot_drop_both_the_data_and_master_roles(version: str) -> None:
    """Elasticsearch would not start, and would suggest `elasticsearch-node repurpose`, which deletes the shards."""
    observed = running(spec_of(version=version))
    files = {
        k: text
        for k, text in desired_config_map(observed, target_release(observed))["data"].items()
        if k.startswith("c-es-all-")
    }
    (config,) = (k.removeprefix("c-es-all-").partition(".")[0] for k in files)
    workloads = tuple(msgspec.structs.replace(w, config=config) for w in observed.workloads)
    observed = replaced(observed, workloads=workloads, record=ClusterRecord(files=files))
    others = [node_set("m", roles=["master", "data"])]
    assert refusal(asks_for(observed, spec_of(node_set(roles=["ingest"]), *others, version=version))) == "DataRoleStays"
    assert analyze(asks_for(observed, spec_of(node_set(roles=["data"]), node_set("m"), version=version))).steps
    assert analyze(asks_for(observed, spec_of(node_set(count=0, roles=["ingest"]), *others, version=version))).steps


def test_existing_cluster_without_a_content_node_gets_its_stateful_set_back() -> None:
    """The StatefulSet is recreated after a volume expansion."""
    assert analyze(replaced(running(spec_of(node_set(roles=["master", "data_hot"]))), workloads=())).steps


def test_a_volume_never_shrinks() -> None:
    assert refusal(asks_for(running(), spec_of(node_set(storage={"size": "1Gi"})))) == "StorageShrinks"
    assert analyze(asks_for(running(), spec_of(node_set(storage={"size": "10240Mi"})))).steps


@pytest.mark.parametrize(
    "config",
    [{"discovery.find_peers_interval": "2s"}, {"node.attr.zone": "a"}, {"http": {"port": 9200}, "cluster.name": "c"}],
)
def test_settings_that_do_not_contradict_the_operator_are_accepted(config: dict[str, Any]) -> None:
    assert not analyze(new(spec_of(config=config))).rejects_spec


def test_urls_take_ipv6_addresses() -> None:
    destination = {"bucket": "backups", "secretName": "s3", "endpoint": "https://[2001:db8::1]:9000"}
    schedule = {"name": "a", "schedule": "@daily", "destination": destination}
    assert not analyze(new(spec_of(plugins=["https://[2001:db8::1]/icu.zip"], snapshots=[schedule]))).rejects_spec
