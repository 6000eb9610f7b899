import msgspec
import pytest

from common.control.operator import World
from common.control.plan import Condition, Plan, Reason
from common.control.reporting import one_shot
from common.control.reporting.status import unplanned_status, with_previous_generation
from common.resources.crd import build_crds
from common.resources.decode import decode
from etcd_operator.api import v1
from tests.support.es import observations as es
from tests.support.etcd import observations as etcd
from tests.support.readiness import ES, ETCD, NOW, PROM, Stored, cases

CASES = cases()
READY = CASES["ready"].stored
ROLLING = CASES["rolling"].stored
KINDS = [kind for operator in (ETCD, ES, PROM) for kind in operator.kinds]
CLASSES = [kind for kind in KINDS if kind.is_class]
DEFRAGMENTING = Plan(
    conditions=(
        Condition("Available", "True", "QuorumAnswers"),
        Condition("Progressing", "True", "Defragmenting"),
        Condition("Degraded", "False", "Healthy"),
    )
)


@pytest.mark.parametrize("name", CASES)
def test_verdict(name):
    assert CASES[name].stored.verdict == CASES[name].verdict


def test_every_kind_but_those_of_prometheus_operator_has_ready_and_a_default_status():
    ours = {kind for kind in KINDS if kind.resource.group != "monitoring.coreos.com"}
    assert (
        {case.stored.kind for case in CASES.values()} | set(CLASSES)
        == ours
        == {kind for kind in KINDS if kind.readiness}
    )
    for kind in KINDS:
        schema = build_crds([kind])[0]["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
        assert schema["properties"]["status"].get("default") == ({"observedGeneration": 0} if kind in ours else None)


@pytest.mark.parametrize("kind", CLASSES, ids=lambda kind: kind.singular)
def test_a_class_is_ready_if_it_is_valid(kind):
    assert Stored(kind, {}).reconciled().verdict.startswith("True ")
    invalid = {"sizes": 3} if len(kind.spec.cluster_kinds) == 1 else {"alertmanager": {"sizes": 3}}
    assert Stored(kind, {"defaults": invalid}).reconciled().verdict == "False InvalidSpec Stalled"


def test_the_default_status_counts_as_none():
    assert Stored(v1.KIND, {}, {"observedGeneration": 0}).resource.status == {}


def test_routine_work_keeps_a_cluster_ready_but_delays_an_edit():
    assert READY.reported(DEFRAGMENTING).verdict == "True Settled"
    edited = READY.edited(size=3).reported(DEFRAGMENTING).reported(DEFRAGMENTING)
    assert edited.verdict == "False Defragmenting Reconciling"


def working_on(*codes):
    available, _, healthy = DEFRAGMENTING.conditions
    conditions = (available, Condition("Progressing", "True", codes[0]), healthy)
    return Plan(conditions=conditions, reasons=tuple(Reason(code, "") for code in codes))


@pytest.mark.parametrize("codes", [["Authenticating"], ["TidyingUp", "Authenticating"]])
def test_a_recovered_cluster_is_not_ready_until_its_users_match_the_spec(codes):
    recovered = READY.seeing(etcd.cluster(down="abc")).reported(working_on(*codes))
    assert recovered.verdict == "False Authenticating"
    assert recovered.reported(working_on(*codes)).verdict == "False Authenticating"
    unplanned = unplanned_status(ETCD, recovered.resource, (), NOW, stale=False)
    assert [c["status"] for c in unplanned["conditions"] if c["type"] == "Ready"] == ["False"]
    assert recovered.reported(working_on("TidyingUp")).verdict == "True Settled"


def test_a_pause_does_not_make_a_recovered_cluster_ready_before_its_users_match():
    recovered = READY.seeing(etcd.cluster(down="abc")).reported(working_on("Authenticating"))
    available, _, healthy = DEFRAGMENTING.conditions
    paused = Plan(conditions=(available, Condition("Progressing", "False", "Paused"), healthy))
    assert READY.edited(paused=True).reported(paused).verdict == "True Paused"
    assert recovered.edited(paused=True).reported(paused).reported(paused).verdict == "False Authenticating"


def test_a_change_of_a_user_or_password_keeps_a_cluster_ready():
    assert READY.reported(working_on("Authenticating")).verdict == "True Settled"


def test_a_routine_elasticsearch_call_keeps_the_cluster_ready():
    stored = CASES["es-ready"].stored.seeing(es.replaced(es.running(), wrongly_owned=("c-es-users",)))
    assert next(c["status"] for c in stored.status["conditions"] if c["type"] == "Progressing") == "True"
    assert stored.verdict == "True Settled"


@pytest.mark.parametrize("before", [READY, ROLLING, READY.edited(paused=True), ROLLING.edited(paused=True)])
@pytest.mark.parametrize("state", [{}, {"down": "c"}, {"outdated": "abc"}, {"lost": "abc"}])
def test_the_same_observation_causes_no_second_status_write(before, state):
    observed = etcd.cluster(paused=before.spec.get("paused", False), **state)
    first = before.seeing(observed)
    assert first.seeing(observed, NOW + 60).status == first.status


def test_an_unfinished_edit_does_not_become_ready_while_a_step_fails():
    status = with_previous_generation(ROLLING.resource, ROLLING.seeing(etcd.cluster()).status)
    assert ROLLING._replace(status=status).verdict == "False Rolling Reconciling"


def test_an_imported_result_does_not_replay_the_derived_conditions():
    failed = CASES["etcd-snapshot-failed"].stored
    manifest = {**failed.manifest, "status": {}}
    manifest["metadata"]["annotations"] = {one_shot.ANNOTATION: one_shot.annotation(failed.resource, failed.status)}
    plan = one_shot.blocked(
        decode(failed.kind, msgspec.json.encode(manifest)), World(ETCD.kinds, ETCD.watches, clock=lambda: NOW)
    )
    assert [condition.type for condition in plan.conditions] == ["Succeeded"]


def test_the_category_has_every_kind_that_runs_pods_and_that_a_viewer_may_list():
    assert [kind.key for kind in KINDS if "triad" not in kind.categories and kind.resource.namespaced] == [
        "ElasticsearchCluster.enterprises.upmc.com"
    ]


@pytest.mark.parametrize("state", ["Hibernated", "Standby"])
@pytest.mark.parametrize(("degraded", "verdict"), [("False", "True Paused"), ("True", "False VolumesMissing")])
def test_pausing_a_cluster_that_is_unavailable_on_purpose_fails_no_release(state, degraded, verdict):
    conditions = (
        Condition("Available", "False", state),
        Condition("Progressing", "False", "Paused"),
        Condition("Degraded", degraded, "VolumesMissing"),
        Condition(state, "True", state),
    )
    assert READY.edited(paused=True).reported(Plan(conditions=conditions)).verdict == verdict
