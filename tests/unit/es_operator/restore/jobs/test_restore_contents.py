"""What a restore takes from a snapshot when the cluster has indices of its own, against the fake servers."""

import msgspec
import pytest

from common.features.backups.formats.result import MAX_MESSAGE_BYTES
from common.storage.failure import Failure
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.restore.jobs.restore import PERMANENT_FAILURES, restore_from_path
from es_operator.restore.observation import is_user_index
from tests.unit.es_operator.restore.jobs.test_restore import holding, make_request
from tests.unit.es_operator.restore.jobs.test_safety import final_status

V7 = Version(7, 17, 29)
V8 = Version(8, 19, 0)
V9 = Version(9, 2, 0)
OPENSEARCH = Version(2, 19, 6)
FEATURES = {"geoip": [".geoip_databases"], "security": [".security-7"]}
SECURITY = ".opendistro_security"


def backing(stream, day="01"):
    return f".ds-{stream}-2026.01.{day}-000001"


def cluster(version, *indices, streams=(), features=None, live=(), **target):
    """Build a cluster whose snapshot has `orders` and these names."""
    es = holding(one="SUCCESS")
    features = features or {}
    es.snapshots["one"] |= {
        "indices": ["orders", *indices, *map(backing, streams), *(i for names in features.values() for i in names)],
        "data_streams": list(streams),
        "feature_states": [{"feature_name": name, "indices": names} for name, names in features.items()],
    }
    es.target.version = version
    es.target.indices = set(live)
    vars(es.target).update(target)
    return es


async def restore(es, *indices, **options):
    request = make_request(indices=indices, **options)
    return await restore_from_path(SnapshotClient(es, es.target.version), request, "ns/c/u-1")


async def failure(es, *indices, **options):
    with pytest.raises(Failure) as failed:
        await restore(es, *indices, **options)
    assert not es.restored
    assert failed.value.reason in PERMANENT_FAILURES
    return failed.value


@pytest.mark.parametrize(
    ("version", "name"),
    [
        (Version(6, 8, 23), ".kibana_task_manager"),
        (Version(7, 10, 2), "ilm-history-3-000001"),
        (Version(1, 3, 20), ".opendistro-job-scheduler-lock"),
        (OPENSEARCH, ".opensearch-observability"),
        (OPENSEARCH, "security-auditlog-2026.01.01"),
        (Version(3, 1, 0), "top_queries-2026.01.01-12345"),
    ],
)
async def test_index_that_the_new_cluster_created_is_skipped(version, name):
    es = cluster(version, name, ".only-in-the-snapshot", live=[name])
    assert (await restore(es)).skipped == (f"{name}: the cluster has its own",)
    assert set(es.restored) == {"orders", ".only-in-the-snapshot"}


@pytest.mark.parametrize("day", ["01", "02"], ids=["same backing index", "another day"])
@pytest.mark.parametrize(
    ("version", "stream"),
    [
        (V7, "ilm-history-5"),
        (V8, ".logs-deprecation.elasticsearch-default"),
        (V9, ".logs-elasticsearch.deprecation-default"),
    ],
)
async def test_data_stream_that_the_new_cluster_created_is_skipped(version, stream, day):
    es = cluster(version, streams=[stream, "logs-app"], live=[backing(stream, day)])
    assert (await restore(es)).skipped == (f"{stream}: the cluster has its own",)
    assert set(es.restored) == {"orders", backing("logs-app")}


async def test_later_generation_of_an_index_with_a_live_alias_is_skipped():
    first, second = (f".internal.alerts-stack-00000{n}" for n in (1, 2))
    es = cluster(V8, first, second, live=[first], write_aliases={first: ".alerts-stack"})
    es.snapshots["one"]["write_aliases"] = {second: ".alerts-stack"}
    assert len((await restore(es)).skipped) == 2
    assert set(es.restored) == {"orders"}


async def test_earlier_days_of_an_index_without_an_alias_are_restored():
    es = cluster(OPENSEARCH, "security-auditlog-2026.01.01", live=["security-auditlog-2026.01.02"])
    assert (await restore(es)).indices == 2


async def test_index_that_appears_at_the_last_moment_is_skipped():
    es = cluster(
        OPENSEARCH, ".plugins-ml-config", ".ql-datasources", arriving=[".plugins-ml-config", ".ql-datasources"]
    )
    assert len((await restore(es)).skipped) == 2
    assert set(es.restored) == {"orders"}


@pytest.mark.parametrize(("name", "patterns"), [("orders", ()), (".mine", (".mine",)), (".mine", (".m*",))])
async def test_conflict_of_a_users_index_or_a_named_one_fails(name, patterns):
    assert (await failure(cluster(V8, ".mine", live=[name]), *patterns)).reason == "IndexExists"


async def test_conflicting_write_alias_fails_with_a_remedy():
    es = cluster(V8, live=["orders-2"], write_aliases={"orders-2": "current"})
    es.snapshots["one"]["write_aliases"] = {"orders": "current"}
    assert "spec.rename" in (await failure(es)).message


async def test_closed_internal_index_is_replaced():
    es = cluster(OPENSEARCH, ".kibana_1")
    es.closed = {".kibana_1"}
    assert (await restore(es)).unprotected
    assert ".kibana_1" in es.restored


@pytest.mark.parametrize("version", [V7, V8, V9])
async def test_system_indices_come_back_as_feature_states_unless_the_cluster_has_them(version):
    es = cluster(version, features=FEATURES, system={".geoip_databases": "geoip"})
    for _ in ("the first pod", "a replacement pod"):
        result = await restore(es)
        assert result.feature_states == ("security",)
        assert result.skipped == (".geoip_databases: add geoip to featureStates to restore it",)
        assert (set(es.restored), es.target.deleted) == ({"orders", ".security-7"}, [])


@pytest.mark.parametrize("has_migration_api", [True, False])
async def test_feature_with_a_live_index_of_another_name_is_left_alone(has_migration_api):
    es = cluster(V8, features=FEATURES, system={".security-tokens-7": "security"}, has_migration_api=has_migration_api)
    assert (await restore(es)).feature_states == (("geoip",) if has_migration_api else ())
    assert es.target.deleted == []


async def test_feature_that_is_not_installed_is_skipped():
    es = cluster(V8, features={"watcher": [".watches"]})
    assert (await restore(es)).skipped[0].startswith(".watches")


@pytest.mark.parametrize("version", [V7, V8])
@pytest.mark.parametrize(
    ("patterns", "options"),
    [
        (("orders",), {"global_state": True}),
        ((), {"rename_pattern": "(.+)", "rename_replacement": "old-$1", "global_state": True}),
        ((), {"feature_states": ("none",)}),
        (("-.*",), {}),
    ],
)
async def test_narrower_restore_takes_no_system_index(version, patterns, options):
    es = cluster(version, features=FEATURES, system={".security-7": "security"})
    assert (await restore(es, *patterns, **options)).indices == 1
    assert es.target.deleted == []


@pytest.mark.parametrize("version", [V7, V8])
async def test_named_feature_state_replaces_the_live_one(version):
    es = cluster(version, features=FEATURES, system={".security-7": "security"})
    await restore(es, feature_states=("security",))
    assert (set(es.restored), es.target.deleted) == ({"orders", ".security-7"}, [".security-7"])


async def test_system_index_is_restored_by_name_only_before_8():
    assert (await restore(cluster(V7, features=FEATURES), ".security-7")).indices == 1
    assert "add security to featureStates" in (await failure(cluster(V8, features=FEATURES), ".security-7")).message


@pytest.mark.parametrize("version", [V8, OPENSEARCH])
@pytest.mark.parametrize(
    ("patterns", "expected"),
    [
        (("-logs-*",), {"orders", "logs"}),
        (("-orders",), {"logs", "logs-old", backing("logs-app")}),
        (("logs-*,-logs-old",), {backing("logs-app")}),
        (("_all", "-logs*", "logs-app"), {"orders", backing("logs-app")}),
        ((backing("logs-app"),), {backing("logs-app")}),
    ],
)
async def test_patterns_apply_in_order_and_backing_indices_follow_their_data_stream(version, patterns, expected):
    es = cluster(version, "logs", "logs-old", streams=["logs-app"])
    assert (await restore(es, *patterns)).skipped == ()
    assert set(es.restored) == expected


async def test_pattern_without_a_match_is_reported():
    assert (await restore(cluster(V8), "orders", "odrers")).skipped == ("odrers: not in the snapshot",)
    failed = await failure(cluster(V8), "odrers")
    assert (failed.reason, "odrers" in failed.message) == ("NothingToRestore", True)


@pytest.mark.parametrize("patterns", [(), ("*", ".open*")])
async def test_security_index_of_opensearch_is_skipped(patterns):
    es = cluster(OPENSEARCH, SECURITY, live=[SECURITY], protected=(SECURITY,))
    assert (await restore(es, *patterns)).skipped == (f"{SECURITY}: protected by the security plugin",)
    assert es.log.count("POST _snapshot/restore-u/one/_restore") == 1


async def test_system_indices_that_the_security_plugin_protects_are_skipped():
    es = cluster(OPENSEARCH, ".opendistro-alerting-config", ".kibana_1", streams=["logs"], protected=(".opendistro*",))
    assert (await restore(es)).skipped == (".opendistro-alerting-config: protected by the security plugin",)
    assert set(es.restored) == {"orders", ".kibana_1", backing("logs")}


async def test_what_the_security_plugin_forbids_is_explained():
    es = cluster(OPENSEARCH, SECURITY, protected=(SECURITY,))
    assert (await failure(es, SECURITY)).reason == "IndexProtected"
    failed = await failure(es, global_state=True)
    assert (failed.reason, "spec.includeGlobalState" in failed.message) == ("GlobalStateUnsupported", True)
    assert (await restore(cluster(OPENSEARCH), global_state=True)).indices == 1, "allowed without the plugin"


async def test_drill_verifies_every_feature_state_on_one_node_without_lifecycle_actions():
    known = ("data_streams.", "cluster.")
    es = cluster(V9, features=FEATURES, system={".geoip_databases": "geoip"}, known_settings=known)
    assert (await restore(es, drill=True)).feature_states == ("geoip", "security")
    body = [body for body in es.bodies if "indices" in body][-1]
    assert body["index_settings"] == {"index.number_of_replicas": 0}
    assert {"index.routing.allocation.*", "index.lifecycle.*"} <= set(body["ignore_index_settings"])
    assert es.target.settings["data_streams.lifecycle.poll_interval"] == "3650d"


async def test_status_lists_what_was_skipped_and_the_list_fits_the_termination_message():
    names = [f".{'é' * 100}-{n}" for n in range(100)]
    result = await restore(cluster(V8, *names, live=names, features=FEATURES))
    assert len(msgspec.json.encode(result)) < MAX_MESSAGE_BYTES
    status = await final_status(result)
    assert status["skipped"][-1].startswith(f"{101 - len(status['skipped'])} more")
    assert status["featureStates"] == ["geoip", "security"]


@pytest.mark.parametrize(("asked", "restored"), [((), False), (("all",), False), (("all", "watcher"), True)])
async def test_new_cluster_gets_watches_only_by_name(asked, restored):
    es = cluster(V8, features={"watcher": [".watches"], **FEATURES})
    es.target.features += ("watcher",)
    result = await restore(es, closed_since="2026-01-01T00:00:00Z", feature_states=asked)
    assert (".watches" in es.restored, ".security-7" in es.restored) == (restored, True)
    assert (".watches: add watcher to featureStates to restore it" in result.skipped) != restored


@pytest.mark.parametrize("prefix", [".migrated-ds-", ".migrated-migrated-ds-", "partial-.migrated-ds-"])
async def test_reindexed_backing_index_belongs_to_its_data_stream(prefix):
    es = cluster(V8, f"{prefix}logs-2025.01.01-000001", streams=["logs"])
    await restore(es, "-logs")
    assert set(es.restored) == {"orders"}
    assert is_user_index(f"{prefix}logs-2025.01.01-000001")
    assert not is_user_index(f"{prefix}ilm-history-5-2025.01.01-000001")


async def test_new_cluster_loses_the_snapshot_policies_of_the_old_one():
    es = cluster(V8, snapshot_policies={"nightly": {}})
    result = await restore(es, closed_since="2026-01-01T00:00:00Z")
    assert not es.target.snapshot_policies
    assert result.skipped == ("The snapshot policy nightly: acts on other systems or belongs to the old cluster",)
