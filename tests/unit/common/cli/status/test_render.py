import pytest

from common.cli.clusters import Cluster
from common.cli.features.values import seconds
from common.cli.status.causes import Events
from common.cli.status.explain import blocker_data
from common.cli.status.overview import summarize
from common.cli.status.render import detail_lines, overview_lines, why_lines
from common.cli.status.state import ReportedCondition, cluster_state
from common.cli.terminal import plain
from etcd_operator.cli.status import facts
from tests.support.cli.samples import CREATED, sample

NOW = seconds(CREATED) + 3 * 3600


def listed(*items, **options):
    return list(map(plain, overview_lines(items, NOW, namespaces=False, **options)))


def test_list_shows_backups_and_omits_advice():
    snapshot = {"status": {"phase": "Succeeded", "completionTime": "2026-12-26T16:34:21Z"}}
    failing = sample("etcd", "SnapshotsSucceed=False AccessDenied", lastSnapshotTime=CREATED)
    assert listed(summarize(failing, None, []), summarize(sample("es"), None, [snapshot])) == [
        "NAME      STATE   READY   VERSION   LAST BACKUP   AGE   MESSAGE",
        "etcd/db   Ready   3/3     3.6.16    3h ago        3h    Warning: AccessDenied",
        "es/db     Ready   1/1     8.19.0    10m ago       3h",
    ]


def test_list_has_the_worst_drill_and_never_calls_an_incomplete_one_passed():
    passed = {"time": CREATED, "succeeded": True}
    incomplete = passed | {"unchecked": "index logs"}
    schedules = [{"status": {"drill": drill}} for drill in (passed, passed | {"succeeded": False}, incomplete)]
    items = [
        summarize(sample("etcd", drill=passed), None, []),
        summarize(sample("es", drill=incomplete), None, []),
        summarize(sample("prometheus"), None, schedules),
        summarize(sample("etcd"), None, []),
    ]
    header, *rows = listed(*items)
    column = slice(header.index("LAST DRILL"), header.index("AGE"))
    assert [row[column].strip() for row in rows] == ["passed 3h ago", "incomplete 3h ago", "failed 3h ago", "-"]
    assert items[1]["lastDrill"] == incomplete
    shown = [" ".join(plain(line).split()) for line in detail_lines(items[1] | {"members": []}, NOW)]
    assert {f"Last drill: incomplete 3h ago ({CREATED})", "Not compared: index logs"} <= set(shown)


def test_only_a_terminal_shortens_messages():
    item = summarize(sample("etcd", f"Degraded=True Alarm {'x' * 200}"), None, [])
    assert listed(item)[1].endswith("x" * 200)
    assert len(listed(item, width=120)[1]) < 120


@pytest.mark.parametrize(
    ("reported", "ending"),
    [
        ("2026-12-26T13:44:21.4Z", "."),
        ("2026-12-26T16:39:21.5Z", ". This reason was reported 4m ago (2026-12-26T16:39:21Z)."),
        ("2026-12-26T13:00:00Z", ", possibly for another reason."),
    ],
)
def test_since_claims_only_what_the_condition_and_its_events_show(reported, ending):
    cluster = sample("etcd", "Degraded=True VolumeFull")
    event = {"involvedObject": {"uid": "uid-db"}, "action": "Degraded", "reason": "VolumeFull", "eventTime": reported}
    blocker = blocker_data(cluster, cluster_state(cluster).blockers[0], Events([event]))
    data = summarize(cluster, None, []) | {"blockers": [blocker], "causes": []}
    assert list(map(plain, why_lines(data, NOW)))[2:] == [
        "Blocked by VolumeFull",
        f"  Since:     Degraded became True 3h ago ({CREATED}){ending}",
        "  Meaning:   A member exits because its volume is full. Its data is kept.",
        "  Remedy:    Raise `spec.storage.size`.",
    ]


def test_details_show_the_window_of_each_continuous_backup():
    window = {"timeline": "1-a", "firstRevision": 2, "firstTime": CREATED, "lastRevision": 9, "lastTime": CREATED}
    gap = {"time": CREATED, "message": "etcd compacted revision 1"}
    backups = [
        {"schedule": "a", **window, "lagSeconds": 0},
        {"schedule": "b", **window, "lagSeconds": 40, "lastGap": gap},
        {"schedule": "c", **window},
        {"schedule": "d"},
    ]
    cluster = sample("etcd", continuousBackup=backups)
    data = summarize(cluster, None, []) | {"continuousBackup": facts(cluster, []).cluster["continuousBackup"]}
    lines = [" ".join(plain(line).split()) for line in detail_lines(data | {"members": []}, NOW)]
    revisions = f"Recoverable: revisions 2 ({CREATED}) to 9 ({CREATED})"
    assert lines[-5:] == [
        f"{revisions}; up to date; schedule a, timeline 1-a",
        f"{revisions}; 40s behind; schedule b, timeline 1-a",
        f"Last gap: 3h ago ({CREATED}): etcd compacted revision 1",
        f"{revisions}; not reporting; schedule c, timeline 1-a",
        "Recoverable: nothing yet (schedule d)",
    ]


@pytest.mark.parametrize(
    ("healthy", "stream", "shown"),
    [
        ("True Streaming", {"lagSeconds": 0}, "<10s behind"),
        ("True Streaming", {"lagSeconds": 40}, "40s behind"),
        ("False StreamerDown", {"lagSeconds": 0}, "10m ago"),
        ("False StreamerDown", {"lastTime": "2026-12-25T00:00:00Z"}, "3h ago"),
    ],
)
def test_last_backup_is_the_recovery_point(healthy, stream, shown):
    streams = [{"schedule": "a", "lastRevision": 9, "lastTime": "2026-12-26T16:34:21Z", **stream}]
    cluster = sample("etcd", f"ContinuousBackupHealthy={healthy}", lastSnapshotTime=CREATED, continuousBackup=streams)
    item = summarize(cluster, None, [])
    assert f"   {shown}   " in listed(item)[1] and item["lastBackup"] == CREATED


def test_default_without_mmap_is_no_warning():
    warnings = summarize(sample("es", "MemoryMapped=False NotAllowed"), None, [])["warnings"]
    assert "NotAllowed" not in [warning["reason"] for warning in warnings]


def test_list_fits_80_columns_and_keeps_names_whole():
    item = summarize(sample("etcd", f"Degraded=True Alarm {'word ' * 40}"), None, [])
    item |= {"namespace": "payments-production", "reference": "etcd/settlement-ledger-primary"}
    lines = list(map(plain, overview_lines([item], NOW, namespaces=True, width=80)))
    assert max(map(len, lines)) <= 80
    assert lines[1].split()[:3] == [item["namespace"], item["reference"], "Degraded"] and "Alarm" in lines[2]


def test_suggested_command_has_the_namespace():
    cluster = sample("etcd", "Progressing=False Paused")
    blocker = blocker_data(cluster, cluster_state(cluster).blockers[0], Events([]))
    data = summarize(cluster, None, []) | {"blockers": [blocker], "causes": []}
    assert f"`triad resume -n {cluster.namespace} etcd/db`" in plain(why_lines(data, NOW)[-1])


def test_operations_are_shown_from_the_status_or_the_condition():
    def section(cluster):
        lines = list(map(plain, detail_lines(summarize(cluster, None, []) | {"members": []}, NOW)))
        return lines[lines.index("Operations") + 1 :]

    waiting = {"type": "Hibernate", "state": "Waiting", "message": "Hibernation waits for snapshot s"}
    assert section(sample("etcd", operations=[waiting])) == ["  Waiting: Hibernation waits for snapshot s"]
    assert section(sample("prometheus", "OperationsInProgress=True Snapshot Snapshot s.")) == ["  Snapshot s."]


@pytest.mark.parametrize(
    ("kind", "spec", "reason", "command"),
    [
        ("EtcdSnapshot", {}, "ClusterHibernated", "`triad resume -n shop db`"),
        ("EtcdUser", {"clusterNamespace": "data"}, "ClusterUnreachable", "`triad status -n data db`"),
    ],
)
def test_suggested_command_names_the_cluster_of_the_resource(kind, spec, reason, command):
    etcd = sample("etcd")
    kinds = (*etcd.application.feature("status").RUN_KINDS, etcd.application.user)
    found = {"metadata": etcd.object["metadata"] | {"name": "one"}, "spec": {"clusterName": "db", **spec}}
    resource = Cluster(etcd.application, next(k for k in kinds if k.resource.kind == kind), found)
    blocker = blocker_data(resource, ReportedCondition(reason, "The message of any release"), Events([]))
    assert command in blocker["remedy"]
    assert blocker["message"] == "The message of any release"
