"""The upgrade path from 6.8 to 9.2 on real nodes, while a client indexes and health is monitored."""

from __future__ import annotations

from typing import Any

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.es.conftest import KIND, V1, Search

UPGRADE_PATH = ("6.8.23", "7.17.29", "8.19.0", "9.2.0")
DATA_STREAMS_OF_7 = ("ilm-history-5", ".logs-deprecation.elasticsearch-default")


def images(kubeconfig: str, *versions: str) -> None:
    make_images(kubeconfig, *(f"elasticsearch-{version}" for version in versions))


def versions(search: Search) -> set[str]:
    """Return the versions that the nodes report."""
    return {row["version"] for row in search.rest().ask("GET", "/_cat/nodes?format=json&h=version")}


def await_blocked(search: Search, reason: str) -> str:
    """Wait until the upgrade is blocked for this reason, and return the condition's message."""

    def so() -> State:
        condition = search.condition("VersionAsAsked")
        return State(condition.get("reason") == reason, str(condition))

    eventually(so, 120, f"the upgrade to be blocked with {reason}")
    return str(search.condition("VersionAsAsked")["message"])


def snapshots(search: Search) -> list[dict[str, Any]]:
    """Return the snapshots in all repositories."""
    rest = search.rest()
    found = [rest.ask("GET", f"/_snapshot/{name}/_all", timeout=60) for name in rest.ask("GET", "/_snapshot")]
    return [taken for one in found for taken in one["snapshots"]]


def test_major_upgrade_with_tls_and_users_follows_a_snapshot(search: Search, bucket: Bucket, kubeconfig: str) -> None:
    images(kubeconfig, *UPGRADE_PATH[1:3])
    nightly = {"name": "nightly", "schedule": "0 3 1 1 *", "destination": bucket.destination()}
    search.create({"name": "all", "count": 2}, version=UPGRADE_PATH[1], snapshots=[nightly])
    assert search.login() is not None
    with search.watched("made-by-7") as watch:
        search.edit(version=UPGRADE_PATH[2])
        search.settle(lambda: versions(search) == {UPGRADE_PATH[2]})
    assert watch.fewest_nodes == 1, "one at a time"
    (taken,) = snapshots(search)
    assert (taken["state"], taken["version"]) == ("SUCCESS", UPGRADE_PATH[1])
    assert "made-by-7" in taken["indices"]


def test_red_6_8_with_tls_is_upgraded_once_the_rule_is_skipped(search: Search, kubeconfig: str) -> None:
    """The real deprecation API calls the operator's realms critical, which must not block the upgrade."""
    images(kubeconfig, *UPGRADE_PATH[:2])
    search.create({"name": "all", "count": 1}, version=UPGRADE_PATH[0])
    rest = search.rest()
    items = rest.ask("GET", "/_xpack/migration/deprecations", timeout=60)["node_settings"]
    assert [i["message"] for i in items if i["level"] == "critical"] == ["Security realm settings structure changed"]
    rest.ask("PUT", "/kept", {"settings": {"number_of_replicas": 0}}, timeout=60)
    rest.ask("PUT", "/kept/_doc/7", {"number": 7})
    nowhere = {"settings": {"index.routing.allocation.require._name": "nowhere"}}
    rest.ask("PUT", "/unallocated?wait_for_active_shards=0", nowhere)
    search.edit(version=UPGRADE_PATH[1])
    assert "add Red to the annotation triad.dev/skip-rules" in await_blocked(search, "UpgradeWaits")

    def skip(rules: str | None) -> None:
        patch = {"metadata": {"annotations": {"triad.dev/skip-rules": rules}}}
        search.cluster.patch(V1, KIND, search.namespace, search.name, patch)

    def upgraded() -> State:
        status = search.read()["status"]
        return State((status.get("version"), status["health"]) == (UPGRADE_PATH[1], "red"), str(status))

    skip("Red")
    eventually(upgraded, 300, "the red cluster to be upgraded")
    assert search.condition("RulesSkipped")["reason"] == "SkippedByAnnotation"
    rest.ask("DELETE", "/unallocated", timeout=60)
    search.settle()
    assert rest.documents("kept") == {7}
    skip(None)
    eventually(lambda: State(not search.condition("RulesSkipped"), ""), 20, "a reconcile before the next health poll")


@pytest.mark.long
@pytest.mark.timeout(1500)  # twelve nodes start one after the other
def test_full_upgrade_path_while_a_client_indexes(search: Search, kubeconfig: str) -> None:
    images(kubeconfig, *UPGRADE_PATH)
    first, second, third, last = UPGRADE_PATH
    search.create({"name": "all", "count": 3}, version=first)
    search.edit(version=last)
    assert "7.17.29 -> 8.19.6 -> 9.2.0" in await_blocked(search, "UpgradeRefused")
    with search.watched("made-by-6") as watch:
        search.edit(version=second)
        search.settle(lambda: versions(search) == {second})
    assert watch.fewest_nodes == 2, "one at a time"

    search.edit(version=third)
    assert "made-by-6" in await_blocked(search, "IndicesTooOld")
    assert versions(search) == {second}
    search.rest().ask("DELETE", "/made-by-6")
    with search.watched("made-by-7"):
        search.settle(lambda: versions(search) == {third})

    kept = search.rest().documents("made-by-7")
    search.edit(version=last)
    message = await_blocked(search, "IndicesTooOld")
    assert all(part in message for part in ("made-by-7", "_rollover", *DATA_STREAMS_OF_7))
    for stream in DATA_STREAMS_OF_7:
        previous = search.rest().ask("POST", f"/{stream}/_rollover", timeout=60)["old_index"]
        search.rest().ask("PUT", f"/{previous}/_block/write", timeout=60)
    search.rest().ask("DELETE", "/.geoip_databases", timeout=60)  # the test image cannot migrate system indices
    search.rest().ask("PUT", "/made-by-7/_block/write", timeout=60)
    with search.watched("made-by-8"):
        search.settle(lambda: versions(search) == {last})
    assert search.rest().documents("made-by-7") == kept
    settings = search.rest().ask("GET", "/_cluster/settings?flat_settings=true")
    assert settings == {"persistent": {}, "transient": {}}


@pytest.mark.long
def test_single_master_elects_itself_after_the_upgrade_from_6_to_7(search: Search, kubeconfig: str) -> None:
    """No other node remembers the voting configuration. TLS is off, as in most 6.x clusters."""
    images(kubeconfig, *UPGRADE_PATH[:2])
    search.create({"name": "all", "count": 1}, version=UPGRADE_PATH[0], tls={"mode": "Off"})
    uuid = search.uuid()
    rest = search.rest()
    assert rest.login is None
    rest.ask("PUT", "/kept", {"settings": {"number_of_replicas": 0}}, timeout=60)
    rest.ask("PUT", "/kept/_doc/7", {"number": 7})
    search.edit(version=UPGRADE_PATH[1])
    search.settle(lambda: versions(search) == {UPGRADE_PATH[1]})
    assert rest.ask("GET", "/_cluster/state/version")["cluster_uuid"] == uuid
    assert rest.documents("kept") == {7}
    config = search.cluster.get("v1", "ConfigMap", search.namespace, "find-es-config")
    assert config is not None
    assert "initial_master_nodes" not in str(config["data"])
