"""Upgrades that Elastic does not support, and the deprecations of the operator's own settings."""

from __future__ import annotations

from typing import Any

import pytest

from es_operator.cluster.calls import RestartNode
from es_operator.cluster.observation import Observation
from es_operator.upgrade.observation import UpgradeObservation
from es_operator.upgrade.observe import critical_deprecations
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import (
    asks_for,
    copies,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)
from tests.unit.es_operator.upgrade.test_rules import blocked_by, given, on, templates, upgrade

REAL_6_8 = {
    "cluster_settings": [],
    "node_settings": [
        {
            "level": "warning",
            "message": "TLS v1.0 has been removed from default TLS/SSL protocols",
            "details": "These ssl contexts rely on the default TLS/SSL protocols: [xpack.security.http.ssl, "
            "xpack.security.transport.ssl] (nodes impacted: [shop-es-all-0])",
        },
        {
            "level": "critical",
            "message": "Security realm settings structure changed",
            "details": "these settings must be updated to the new format while the node is offline during the upgrade "
            "to 7.0 (nodes impacted: [shop-es-all-0])",
        },
    ],
    "index_settings": {},
    "ml_settings": [],
}
"""The response of 6.8.23 with all its modules and the operator's settings, without the links."""
REALMS = "xpack.security.authc.realms"


@pytest.mark.parametrize(
    ("before", "desired"), [("9.1.10", "9.2.0"), ("8.18.8", "8.19.0"), ("7.17.28", "8.5.0"), ("6.8.23", "7.0.1")]
)
def test_upgrade_back_in_time_is_refused(before: str, desired: str) -> None:
    assert (given(upgrade(before, desired)), blocked_by(upgrade(before, desired))) == (before, "UpgradeRefused")


def test_upgrade_between_versions_of_unknown_dates_is_allowed() -> None:
    assert blocked_by(upgrade("9.40.3", "9.41.0")) == ""


@pytest.mark.parametrize("upgraded", [(), ("c-es-all-2",)])
def test_upgrade_that_an_earlier_operator_began_finishes(upgraded: tuple[str, ...]) -> None:
    before = "9.1.10"
    desired = "9.2.0"
    begun = templates(upgrade(before, desired), desired)
    observed = on(outdated(begun, *({p.name for p in begun.pods} - set(upgraded))), desired, *upgraded)
    assert (given(observed), blocked_by(observed)) == (desired, "")
    assert next_calls(observed)


def test_such_an_upgrade_can_move_on_to_a_later_patch() -> None:
    begun = outdated(templates(upgrade("9.1.10", "9.2.1"), "9.2.0"), "c-es-all-0", "c-es-all-1")
    assert given(on(begun, "9.2.0", "c-es-all-2")) == "9.2.1"


def test_old_master_does_not_wait_for_an_upgraded_node_that_waits_for_it() -> None:
    """A second edit has made the upgraded node outdated, and its shard cannot be copied to the older one."""
    observed = on(outdated(templates(upgrade("8.19.4", "8.19.9", node_set(count=2)), "8.19.9")), "8.19.9", "c-es-all-1")
    observed = with_cluster(observed, health=health("yellow"), copies=copies("logs", "c-es-all-1", ""))
    assert next_calls(observed)[-1] == RestartNode("c-es-all-0", "uid-c-es-all-0")


def test_templates_prevent_a_version_jump_without_a_record_or_a_running_pod() -> None:
    observed = replaced(upgrade("7.17.29", "9.2.4"), record=None, cluster=None, pods=(), reported_uuid="u")
    assert (given(observed), blocked_by(observed)) == ("7.17.29", "UpgradeRefused")


def from_6_8(*node_sets: dict[str, Any], **spec: Any) -> Observation:
    survey = UpgradeObservation(deprecated=tuple(critical_deprecations(REAL_6_8)))
    observed = with_cluster(running(spec_of(*node_sets, version="6.8.23")), survey=survey)
    return asks_for(observed, spec_of(*node_sets, version="7.17.29", **spec))


@pytest.mark.parametrize("config", [{}, {f"{REALMS}.ldap.corp.order": 1}])
def test_realms_that_7_accepts_do_not_block_the_upgrade(config: dict[str, Any]) -> None:
    assert (given(from_6_8(config=config)), blocked_by(from_6_8(config=config))) == ("7.17.29", "")


@pytest.mark.parametrize(
    ("realm", "config"),
    [
        ("corp", {REALMS: {"corp": {"type": "ldap"}}}),
        ("ldap", {f"{REALMS}.ldap.type": "ldap", f"{REALMS}.ldap.user_search.base_dn": "dc=example"}),
        ("file1", {f"{REALMS}.file1.cache.ttl": "1m"}),
    ],
)
def test_realms_of_the_user_in_the_old_format_block_the_upgrade(realm: str, config: dict[str, Any]) -> None:
    for observed in (from_6_8(config=config), from_6_8(node_set(config=config))):
        blocker = target_release(observed).blocker
        assert blocker is not None
        assert blocker.code == "DeprecationsCritical"
        assert f"remove {REALMS}.{realm} from config" in blocker.message
