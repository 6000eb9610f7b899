"""The report of whole objects: their order, their objectives, and what cannot be read."""

import base64
import json
import zlib

import pytest

from common.cli.report.text import report_lines
from common.cli.status.liveness import OPERATOR_DOWN
from common.cli.terminal import plain
from common.keys.user_keys import COPY_OF, RECOVERY_OBJECTIVES, RESTORE_FROM
from common.resources.class_record import ClassRecord, encode_record
from tests.support.cli.fleet import STREAMING, cluster, fleet, managed, operator, report_of
from tests.support.recoverability import schedule, stream

TABLE = """\
NAMESPACE    NAME              RESULT        BACKUP       LOSS         BACK TO   GAPS   READ      PROVEN   RESTORE     SIZE    COPY      ENCRYPTION
sandbox      etcd/flags        Unprotected   None         everything   -         -      -         never    -           -       -         -
search       es/catalog        Missed        Scheduled    81h          13d ago   1      60m ago   4d ago   about 9m    412Gi   none      server
monitoring   prometheus/main   BackedUp      Scheduled    9h           15d ago   1      2h ago    never    -           62Gi    none      unknown
payments     etcd/ledger       Met           Continuous   up to 10s    7d ago    1      20m ago   5h ago   about 55s   120Mi   80m ago   client
"""  # noqa: E501


def idle_etcd(*conditions, objectives=None, **status):
    """Its stream has had nothing to store for three hours."""
    backups = {"backupSchedules": [schedule()], "continuousBackup": [stream(lagSeconds=0)]}
    stated = {"maxDataLoss": "1m"} if objectives is None else objectives
    return cluster("etcd", "shop/db", STREAMING, *conditions, objectives=stated, **backups, **status)


def limits(found):
    (entry,) = report_of([found]).clusters
    return {verdict.objective: verdict.limit for verdict in entry.objectives}


def test_the_table_has_the_worst_cluster_first_and_then_the_findings():
    report = report_of(fleet())
    text = "\n".join(map(plain, report_lines(report)))
    assert text.startswith(TABLE)
    assert "es/catalog in namespace search\n  maxDataLoss of 25h is missed. No backup has the writes since" in text
    assert not report.passes


@pytest.mark.parametrize("down", [{"available": 0}, {"renewed": "1m"}, {"namespaces": "another"}])
def test_nothing_is_met_while_the_operator_is_down(down):
    found = idle_etcd(objectives={"maxDataLoss": "1d"})
    assert report_of([found, *operator("etcd")]).passes
    report = report_of([found, *operator("etcd", **down)])
    (entry,) = report.clusters
    assert (entry.result, entry.problems, report.passes) == ("Unknown", (OPERATOR_DOWN,), False)


@pytest.mark.parametrize("hidden", ["deployments", "leases"])
@pytest.mark.parametrize(("limit", "result"), [("1m", "Unknown"), ("1h", "Met")])
def test_only_stored_times_count_if_the_operator_cannot_be_seen(hidden, limit, result):
    report = report_of([idle_etcd(objectives={"maxDataLoss": limit}), *operator("etcd")], forbidden=[hidden])
    assert (report.clusters[0].result, report.clusters[0].loss.seconds) == (result, 1200)
    assert report.not_checked[0].startswith("Whether etcd-operator runs: ")


@pytest.mark.parametrize(
    ("state", "result"),
    [({}, "Met"), ({"namespaces": "a,shop"}, "Met"), ({"renewed": "1m"}, "Unknown"), ({"namespaces": "a"}, "Unknown")],
)
def test_a_team_that_may_read_only_the_lease_gets_the_report_of_an_administrator(state, result):
    objects = [managed(idle_etcd()), *operator("etcd", **state)]
    report = report_of(objects, forbidden=["deployments"])
    assert (report, report.clusters[0].result) == (report_of(objects), result)


def test_an_edit_that_the_operator_has_not_seen_may_have_moved_the_backups():
    objects = fleet()
    for edited in objects[0], objects[4]:
        edited["metadata"]["generation"] = 2
    objects[0]["spec"]["recoveryObjectives"] = {"maxDataLoss": "1d"}
    entries = {entry.name: (entry.result, entry.passes) for entry in report_of(objects).clusters}
    assert entries["ledger"] == entries["main"] == ("Unknown", False)


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus"])
def test_an_unprotected_cluster_fails_unless_it_needs_no_backup(kind):
    found = cluster(kind, "shop/db", backupSchedules=[])
    report = report_of([found])
    assert (report.clusters[0].result, report.passes) == ("Unprotected", False)
    assert "`maxDataLoss: unlimited`" in "".join(map(plain, report_lines(report)))

    found["spec"]["recoveryObjectives"] = {"maxDataLoss": "unlimited", "maxProofAge": "8d"}
    found["metadata"]["annotations"][RECOVERY_OBJECTIVES] = "{maxDataLoss: unlimited, maxProofAge: 8d}"
    report = report_of([found])
    assert (report.clusters[0].result, report.passes) == ("NotApplicable", True)


def test_a_cluster_that_needs_no_backup_but_takes_them_keeps_its_other_objectives():
    assert limits(idle_etcd(objectives={"maxDataLoss": "unlimited", "maxProofAge": "8d"})) == {"maxProofAge": "8d"}


@pytest.mark.parametrize(("empty", "results"), [("Once", ("Met", "BackedUp")), ("Always", ("Unknown", "Unknown"))])
def test_backups_do_not_help_a_manifest_that_always_starts_empty(empty, results):
    objects = fleet()
    objects[0]["spec"]["restoreFrom"] = {"empty": empty}
    objects[3]["metadata"]["annotations"][RESTORE_FROM] = f"{{empty: {empty}}}"
    entries = {entry.name: entry.result for entry in report_of(objects).clusters}
    assert (entries["ledger"], entries["main"]) == results


def test_the_lag_in_the_status_of_an_earlier_generation_does_not_count():
    found = idle_etcd()
    assert report_of([found, *operator("etcd")]).clusters[0].result == "Met"
    found["metadata"]["generation"] = 2
    assert report_of([found, *operator("etcd")]).clusters[0].result == "Unknown"


def test_what_may_not_be_listed_is_unknown_and_not_unprotected():
    report = report_of(fleet(), forbidden=["prometheussnapshots", "elasticsearchclusters"])
    assert {entry.name: entry.result for entry in report.clusters}["main"] == "Unknown"
    assert "ElasticsearchCluster.data.triad.dev" in report.unlisted_kinds
    assert "prometheussnapshots" in report.not_checked[0]


def test_a_copy_comes_last_and_fails_no_objective():
    copy = cluster("etcd", "a/copy", objectives={"maxDataLoss": "1m"}, backupSchedules=[])
    copy["metadata"]["annotations"] = {COPY_OF: "db"}
    report = report_of([copy, idle_etcd(), *operator("etcd")])
    assert ([entry.result for entry in report.clusters], report.passes) == (["Met", "NotApplicable"], True)


def test_the_objectives_of_a_class_apply_under_the_clusters_own():
    defaults = {"recoveryObjectives": {"maxDataLoss": "1h", "maxProofAge": "8d"}}
    record = ClassRecord(
        name="gold", revision="1", defaults=defaults, annotations={RECOVERY_OBJECTIVES: "maxProofAge: 2w"}
    )
    recorded = {"class": {"name": "gold", "record": encode_record(record)}}
    assert limits(idle_etcd(**recorded)) == {"maxDataLoss": "1m", "maxProofAge": "8d"}
    server = cluster("prometheus", "shop/main", f"ClassRecorded=True Recorded {encode_record(record)}")
    assert limits(server) == {"maxProofAge": "2w"}
    server["metadata"]["annotations"] = {RECOVERY_OBJECTIVES: "{maxLoss: 1h}"}
    assert limits(server) == {"recoveryObjectives": ""}


def test_a_rejected_edit_does_not_loosen_an_objective():
    accepted = base64.b64encode(zlib.compress(json.dumps({"recoveryObjectives": {"maxDataLoss": "1s"}}).encode()))
    assert limits(idle_etcd("Accepted=False InvalidSpec", lastAcceptedSpec=accepted.decode())) == {"maxDataLoss": "1s"}


@pytest.mark.parametrize(
    ("spec", "result"),
    [({}, "Warning"), ({"restoreFrom": {"optional": True}}, "Met"), ({"standby": {"promote": True}}, "Met")],
)
def test_a_cluster_is_not_green_if_its_manifest_would_wait_for_a_choice(spec, result):
    found = idle_etcd(objectives={"maxDataLoss": "1d"})
    found["spec"] = {name: value for name, value in found["spec"].items() if name != "restoreFrom"} | spec
    report = report_of([found, *operator("etcd")])
    (entry,) = report.clusters
    assert (entry.result, report.passes) == (result, True)
    assert any("restoreFrom" in problem for problem in entry.problems) == (result == "Warning")
