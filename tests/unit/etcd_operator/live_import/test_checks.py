"""An import changes nothing until the source has passed every check and a snapshot is stored."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.control.plan import Apply, Refused
from common.features.backups.schedules.observation import ObservedRun
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.cluster.state import decode_record
from etcd_operator.live_import.observation import ImportState, SourceObservation
from etcd_operator.membership.observation import NOSPACE, Alarm
from tests.support.etcd.imports import checking, importing, source_member
from tests.support.etcd.observations import applied, next_actions, spec

X = source_member("x")
Y = source_member("y")
AUTH = {"rootPasswordSecret": {"name": "old-root"}}
SNAPSHOT = {"skipSnapshot": False, "destination": {"bucket": "backups"}}
OUR_URL = "http://db-0.db.default.svc:2380"


def env(name, value):
    return {"spec": {"containers": [{"name": "etcd", "env": [{"name": name, "value": value}]}]}}


def recorded(observed):
    return decode_record(applied(observed, "ConfigMap")["data"]).importing


@pytest.mark.parametrize(
    ("observed", "advice"),
    [
        (checking([], SourceObservation(problem="No response from it")), "No response from it"),
        (checking([X, source_member("y", down="y")]), "etcdctl member remove 901"),
        (checking([X, source_member("y", learner=True)]), "old-y is a learner"),
        (replace(checking(), alarms=(Alarm(1, NOSPACE),)), "alarm NOSPACE"),
        (checking([X, source_member("y", version="3.5.35")]), "Finish its upgrade"),
        (checking([source_member("x", version="3.3.27")], version="3.3.27"), "has no learners"),
        (checking([source_member("x", version="3.5.9")]), "such as 3.5.35"),
        (checking([source_member("x", db_size=1800 << 20)]), "spec.etcd.quotaBackend"),
        (checking([source_member("x", db_size=500 << 20)], storage={"size": "1Gi"}), "at least 1193Mi"),
        (checking([source_member("x", scheme="https")]), "peers use TLS"),
        (checking(tls={"mode": "Secrets", "peerSecret": "peer"}), "peers do not use TLS"),
        (checking(tls={"mode": "Secrets", "peerSecret": "peer"}), "Use mode Disabled"),
        (checking(None, SourceObservation(tokens="simple"), auth={**AUTH, "enabled": False}), "spec.auth.enabled"),
        (checking(None, SourceObservation(tokens="jwt"), auth=AUTH), "the source's ETCD_AUTH_TOKEN"),
        (checking(None, SourceObservation(managed_by="other/db")), "EtcdCluster other/db"),
        (checking([X, replace(Y, pod="db-0", url=OUR_URL)]), "choose another name"),
    ],
)
def test_unfit_source_is_reported_and_nothing_is_written(observed, advice):
    plan = analyze(observed)
    assert not plan.steps
    assert plan.status["import"]["phase"] == "Checking"
    assert advice in plan.status["import"]["message"]
    assert 0 < plan.requeue_after <= 10


@pytest.mark.parametrize(
    "observed",
    [
        checking(),
        checking([source_member("x", db_size=1800 << 20)], etcd={"quotaBackend": "4Gi"}),
        checking([source_member("x", scheme="https")], podTemplate=env("ETCD_PEER_AUTO_TLS", "true")),
        checking(None, SourceObservation(tokens="jwt"), auth=AUTH, podTemplate=env("ETCD_AUTH_TOKEN", "jwt,ttl=1m")),
        checking([X, replace(Y, pod="db-0", url=OUR_URL, learner=True, started=False, alive=False)]),
    ],
)
def test_fit_source_is_recorded_before_anything_is_created(observed):
    assert next_actions(observed) == ["ConfirmNothingLeft"]
    assert [s.action.object["kind"] for s in analyze(observed).steps if isinstance(s.action, Apply)] == ["ConfigMap"]
    assert recorded(observed) == ImportState(
        stage="Joining", cluster_id=7, revision=50, tokens=observed.source.tokens, success_threshold=2
    )
    assert applied(observed, "ConfigMap")["data"]["ETCD_INITIAL_CLUSTER_STATE"] == "existing"


@pytest.mark.parametrize(
    ("observed", "advice"),
    [
        (checking(request={"skipSnapshot": False}), "spec.importFrom.destination"),
        (checking(tls={}), "For a source without TLS use Disabled"),
        (checking(restoreFrom={}), "remove one of them"),
        (checking(None, SourceObservation(conflicts=("Service db already exists",))), "Service db"),
        (checking(None, SourceObservation(missing_secrets=("s3",))), "Secret s3"),
    ],
)
def test_spec_that_cannot_import_is_refused(observed, advice):
    with pytest.raises(Refused, match=advice):
        analyze(observed)


def test_import_in_progress_cannot_be_dropped_from_the_spec_or_change_its_tokens():
    observed = importing("ab")
    for edited in (
        replace(observed, spec=spec()),
        replace(observed, import_state=ImportState(stage="Joining", tokens="jwt")),
    ):
        plan = analyze(edited)
        assert plan.rejects_spec
        assert not plan.steps


def test_snapshot_job_reads_the_source_with_its_credentials():
    request = {**SNAPSHOT, "endpoints": ["https://old:2379"], "clientSecret": "old-tls"}
    observed = checking(None, SourceObservation(tokens="simple", tls_keys=("ca.crt",)), request, auth=AUTH)
    pod = applied(observed, "Job")["spec"]["template"]["spec"]
    arguments = " ".join(pod["containers"][0]["args"]).replace("=", " ")
    assert "--endpoint https://old:2379" in arguments
    assert "--prefix default/db" in arguments
    assert "--tls-server-name" not in arguments
    assert {volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume} == {
        "old-tls",
        "old-root",
    }
    assert analyze(observed).status["import"]["phase"] == "Snapshotting"


def test_members_join_only_after_a_recent_snapshot_has_succeeded():
    observed = replace(checking(request=SNAPSHOT), now=1000.0)
    name = applied(observed, "Job")["metadata"]["name"]

    def after(**run):
        return replace(observed, snapshots=replace(observed.snapshots, runs=(ObservedRun(name=name, **run),)))

    assert not analyze(after()).steps
    failed = analyze(after(ended=990.0, reason="BucketMissing"))
    assert (failed.steps, failed.reasons[0].code) == ((), "ImportSnapshotFailed")
    done = {"succeeded": True, "taken": SnapshotTaken(key="default/db/1.db")}
    assert recorded(after(ended=990.0, **done)).snapshot_key == "default/db/1.db"
    assert not analyze(after(ended=990.0, succeeded=True)).steps
    assert "list the bucket" in analyze(after(ended=900.0, succeeded=True)).reasons[0].message
    assert applied(after(ended=1.0, **done), "Job")["metadata"]["name"] != name
