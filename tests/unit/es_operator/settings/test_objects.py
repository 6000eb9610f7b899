"""Node settings by version. A setting that one version needs can stop another from starting."""

import pytest

from es_operator.api.v1 import NodeSet
from es_operator.api.versions import Version, parse_version
from es_operator.membership.bootstrap import initial_masters
from es_operator.settings.objects import bootstrap_settings, is_reserved_setting, java_options, node_settings, quorum
from es_operator.settings.observation import flatten_settings
from tests.support.es.observations import UUID, new, node_set, replaced, running, spec_of


def _all(version: str, *node_sets: dict[str, object], **more: object) -> dict[str, object]:
    observed = new(spec_of(*node_sets, version=version, **more))
    group = observed.layout.groups[0]
    parsed = parse_version(version)
    assert parsed is not None
    return {
        **node_settings(observed, group, parsed),
        **bootstrap_settings(observed, group, parsed, initial_masters(observed)),
    }


def test_6_8_uses_minimum_master_nodes_and_boolean_roles() -> None:
    settings = _all("6.8.23", node_set(count=3, roles=["master", "ingest"]), node_set("d", 2, roles=["data"]))
    assert settings["discovery.zen.minimum_master_nodes"] == 2
    assert settings["discovery.zen.ping.unicast.hosts"] == ["c-es-discovery.ns.svc"]
    assert (settings["node.master"], settings["node.data"], settings["node.ingest"]) == (True, False, True)
    assert "cluster.initial_master_nodes" not in settings
    assert "node.roles" not in settings
    assert "xpack.security.enabled" not in settings, "an OSS image rejects the setting"


@pytest.mark.parametrize("version", ["7.17.29", "8.19.0", "9.2.0"])
def test_7_0_uses_initial_master_nodes_and_no_zen_settings(version: str) -> None:
    settings = _all(version)
    assert settings["cluster.initial_master_nodes"] == ["c-es-all-0", "c-es-all-1", "c-es-all-2"]
    assert settings["discovery.seed_hosts"] == ["c-es-discovery.ns.svc"]
    assert "node.roles" not in settings, "the node then has its default roles, with transform and remote_cluster_client"
    assert not [name for name in settings if name.startswith("discovery.zen")]
    assert "node.master" not in settings


def test_node_roles_replace_booleans_in_7_9() -> None:
    assert _all("7.8.1")["node.master"] is True
    assert _all("7.9.0", node_set(roles=["master", "data"]))["node.roles"] == ["master", "data"]


def test_coordinating_only_node_has_an_empty_role_list() -> None:
    observed = new(spec_of(node_set(), node_set("coordinate", 1, roles=[])))
    settings = node_settings(observed, observed.layout.groups[1], Version(8, 19, 0))
    assert settings["node.roles"] == []
    assert bootstrap_settings(observed, observed.layout.groups[1], Version(8, 19, 0), initial_masters(observed)) == {}


def test_security_is_turned_off_only_where_it_is_on_by_default() -> None:
    assert _all("8.0.0")["xpack.security.enabled"] is False
    assert "xpack.security.enabled" not in _all("7.17.29")


def test_mmap_is_off_unless_it_is_allowed() -> None:
    assert _all("8.19.0")["node.store.allow_mmap"] is False
    assert "node.store.allow_mmap" not in _all("8.19.0", allowMmap=True)
    assert _all("6.1.3")["index.store.type"] == "niofs"


def test_zones_enable_allocation_awareness() -> None:
    settings = _all("8.19.0", node_set(zones=["a", "b"]))
    assert settings["node.attr.zone"] == "a"
    assert settings["cluster.routing.allocation.awareness.attributes"] == "zone"


def test_zone_awareness_requires_a_zone_on_every_data_node() -> None:
    """A node without the attribute gets no shards, so zones on masters alone would make every index unassignable."""
    masters = node_set("m", 3, roles=["master"], zones=["a", "b", "c"])
    settings = _all("8.19.0", masters, node_set("d", 2, roles=["data"]))
    assert settings["node.attr.zone"] == "a"
    assert "cluster.routing.allocation.awareness.attributes" not in settings


def test_user_settings_override_defaults_and_node_set_settings_win() -> None:
    config = {"network": {"host": "_site_"}, "a.b": 1}
    settings = _all("8.19.0", node_set(config={"a": {"b": 2}}), config=config)
    assert (settings["network.host"], settings["a.b"]) == ("_site_", 2)


def test_bootstrap_settings_do_not_restart_nodes() -> None:
    """Otherwise every new master would restart all the others."""
    three = new(spec_of(node_set(count=3)))
    five = new(spec_of(node_set(count=5)))
    version = Version(6, 8, 23)
    assert node_settings(three, three.layout.groups[0], version) == node_settings(five, five.layout.groups[0], version)
    formed = replaced(running(), reported_uuid=UUID)
    fresh = new()
    assert node_settings(formed, formed.layout.groups[0], version) == node_settings(
        fresh, fresh.layout.groups[0], version
    )
    assert bootstrap_settings(formed, formed.layout.groups[0], Version(8, 19, 0), initial_masters(formed)) == {}


def _heap(version: str, **fields: object) -> str:
    parsed = parse_version(version)
    assert parsed is not None
    observed = new(spec_of(node_set(**fields)))
    found: NodeSet = observed.hub.node_sets[0]
    return java_options(parsed, found)


def test_before_7_11_the_heap_is_half_of_the_limit() -> None:
    limits = {"limits": {"memory": "4Gi"}}
    assert _heap("7.10.2", resources=limits) == "-Xms2048m -Xmx2048m"
    assert _heap("7.11.0", resources=limits) == ""
    assert _heap("6.8.23", resources={"limits": {"memory": "100Gi"}}) == "-Xms31744m -Xmx31744m"
    assert _heap("6.8.23") == ""


def test_explicit_heap_size_is_used() -> None:
    assert _heap("8.19.0", heap="2g", javaOptions="-Dx=1") == "-Xms2g -Xmx2g -Dx=1"
    old = _heap("6.8.23", javaOptions="-Xms256m -Xmx256m", resources={"limits": {"memory": "4Gi"}})
    assert old == "-Xms256m -Xmx256m"


@pytest.mark.parametrize(("masters", "needed"), [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3)])
def test_quorum_is_a_majority(masters: int, needed: int) -> None:
    assert quorum(masters) == needed


def test_nested_settings_are_flattened() -> None:
    assert flatten_settings({"a": {"b": {"c": 1}}, "d.e": [1]}) == {"a.b.c": 1, "d.e": [1]}


@pytest.mark.parametrize(
    ("setting", "ours"),
    [("discovery.seed_hosts", True), ("cluster.name", True), ("discovery", False), ("cluster.name.x", False)],
)
def test_reserved_settings(setting: str, ours: bool) -> None:
    assert is_reserved_setting(setting) is ours


def test_fast_failure_detection_is_an_option_that_config_can_tune():
    timeout = "cluster.fault_detection.follower_check.timeout"
    assert timeout not in _all("8.19.0")
    assert _all("8.19.0", failureDetection="Fast")[timeout] == "1500ms"
    assert _all("8.19.0", failureDetection="Fast")["cluster.publish.timeout"] == "10s"
    assert _all("8.19.0", failureDetection="Fast", config={timeout: "4s"})[timeout] == "4s"
    assert not [name for name in _all("6.8.23", failureDetection="Fast") if "fault_detection" in name]
