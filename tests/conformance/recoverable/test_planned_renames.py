"""`triad plan --fail-on data-loss` passes an edit of a database's life only if the data and the backups survive it."""

import json
from random import Random

import pytest

from common.features.backups.location_records import ClusterName, cluster_locations
from common.features.recoverability.evidence import STREAM_CONDITION
from common.keys import class_keys, core_keys, user_keys
from common.kube.resource import NAMESPACE, PVC, SECRET
from common.testing.kubernetes.documents import at, condition_of, merged, name_of
from common.text import timestamp
from common.workload.manifests import encode_data
from tests.conformance.recoverable.git import Schedule
from tests.conformance.recoverable.life import OPERATOR_NAMESPACE, open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, create, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application
from tests.conformance.verdicts.plan_command import run_plan

__all__ = ["operator_namespace", "with_the_replicated_application"]


@pytest.fixture(params=APPLICATIONS)
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(0)) as opened:
        adapter = opened.adapter
        # A rename loses the last writes, so this client does not check the data.
        opened._use_database = lambda: adapter.read() is not None and adapter.write(int(adapter.kubernetes.now))
        opened.sync()
        yield opened


class Plan:
    def __init__(self, life, folder, before, after):
        for name, manifests in (("before", before), ("after", after)):
            (folder / f"{name}.yaml").write_text("\n---\n".join(json.dumps(merged({}, one)) for one in manifests))
        flags = ("-f", folder / "after.yaml", "--base", folder / "before.yaml", "--fail-on", "data-loss", "-o", "json")
        result = run_plan(life.adapter, *map(str, flags), namespace=None)
        if not result.stdout:
            raise result.exception
        report = json.loads(result.stdout)
        resources = report["resources"]
        self.verdict = report["verdict"]
        self.gates = report["matchedGates"]
        self.losses = "\n".join(loss["why"] for one in resources for loss in one["dataLoss"])
        self.notes = "\n".join(note for one in resources for note in one["notes"])
        findings = (*report["findings"], *(finding for one in resources for finding in one["findings"]))
        rejections = (one["rejection"] for one in resources if one["rejection"])
        self.errors = "\n".join(one["message"] for one in (*(f for f in findings if f["error"]), *rejections))

    def __repr__(self):
        return str(vars(self))


@pytest.fixture
def plan(life, tmp_path):
    return lambda before, after: Plan(life, tmp_path, before, after)


def manifests(life, **settings):
    """Return the manifests of the cluster with other settings, and leave Git as it is."""
    earlier = {name: getattr(life.git, name) for name in settings}
    vars(life.git).update(settings)
    found = life.git._cluster()
    vars(life.git).update(earlier)
    return found


def renamed(life, name="new", **settings):
    return manifests(life, name=name, restore_from={"predecessor": life.git.name}, **settings)


def annotated(found, annotations):
    return [merged(found[0], {"metadata": {"annotations": annotations}}), *found[1:]]


def start(life, name):
    create(life, name)
    life.expect("It does not turn green", life.recovery_point)


def test_rename_needs_a_recent_backup_and_the_advised_snapshot_is_one(life, plan):
    life.git.schedules["main"].cron = "@yearly"
    start(life, "old")
    assert plan(manifests(life), renamed(life)).verdict == "passed"
    life.wait(620)
    last = max(life.adapter.read())
    life.wait(20)
    stale = plan(manifests(life), renamed(life))
    assert (stale.gates, "lacks all later writes" in stale.losses) == (["data-loss"], True)

    snapshot = json.loads(stale.losses.partition("succeeded: ")[2])
    life.api.apply(snapshot, "kubectl")
    resource = life.adapter.application.snapshot
    life.expect("No snapshot", lambda: at(life.api.get(resource, name_of(snapshot)), "status", "phase") == "Succeeded")
    life.wait(20)
    assert plan(manifests(life), renamed(life)).verdict == "passed"
    life.git.name, life.git.restore_from = "new", {"predecessor": "old"}
    life.sync()
    life.expect("The last write is lost", lambda: last in (life.adapter.read() or ()))


@pytest.mark.parametrize("life", ["etcd"], indirect=True)
def test_continuous_backup_is_recent_only_while_it_is_healthy(life, plan):
    life.git.schedules["main"].cron = "@yearly"
    start(life, "old")
    last_write = timestamp(life.kubernetes.now)
    life.wait(620)
    stream = {"schedule": "main", "firstTime": last_write, "lastTime": last_write, "lagSeconds": 0}
    conditions = life.adapter.user.cluster["status"]["conditions"]
    for health, gates in (("True", []), ("False", ["data-loss"])):
        condition = conditions[0] | {"type": STREAM_CONDITION, "status": health}
        status = {"continuousBackup": [stream], "conditions": [*conditions, condition]}
        life.api.patch(life.adapter.user.resource, "old", {"status": status}, subresource="status")
        assert plan(manifests(life), renamed(life)).gates == gates


def test_backup_does_not_age_during_a_hibernation(life, plan):
    start(life, "old")
    cluster, *_ = manifests(life)
    if life.git.is_prometheus:
        cluster = merged(cluster, {"metadata": {"annotations": {user_keys.HIBERNATED: "true"}}})
    else:
        cluster = merged(cluster, {"spec": {"hibernated": True}})
    life.api.apply(merged({}, cluster), "git")
    life.wait(800)
    assert plan(manifests(life), renamed(life)).verdict == "passed"


def test_successor_must_search_where_the_backups_are(life, plan):
    start(life, "old")
    elsewhere = {"main": Schedule(bucket="other")}
    for settings in ({"class_name": "gold"}, {"schedules": elsewhere}, {"schedules": {}}):
        result = plan(manifests(life), renamed(life, **settings))
        assert result.verdict == "failed", settings
        assert "does not read the backups of" in result.errors
        assert "starts from the backups instead" not in result.losses


def test_move_needs_recorded_consent_and_read_only_credentials(life, plan):
    life.git.class_name = "gold"
    start(life, "db")
    life.api.create({"metadata": {"name": "shop", "labels": {"tier": life.git.tier}}}, NAMESPACE)
    moved = manifests(life, restore_from={"predecessor": "default/db"})
    moved = [merged(one, {"metadata": {"namespace": "shop"}}) for one in moved]
    (shared,) = annotated(manifests(life), {user_keys.SHARE_BACKUPS_WITH: "shop"})
    life.api.apply(merged({}, shared), "git")
    assert "consent is not recorded" in plan([shared], moved).errors
    life.wait(60)
    assert "not checked whether" in plan([shared], moved).notes
    installation = {core_keys.INSTALLATION: f"{OPERATOR_NAMESPACE}/{life.adapter.user.cluster['metadata']['uid']}"}
    life.api.patch(life.adapter.user.resource, "db", {"metadata": {"annotations": installation}})
    assert "no Secret tokens.default.read-only" in plan([shared], moved).errors

    metadata = {"name": "tokens.default.read-only", "namespace": OPERATOR_NAMESPACE}
    metadata["labels"] = {class_keys.CLASS_SECRET: "namespace"}
    life.api.create({"metadata": metadata, "data": encode_data({"sas-token": "sr=c&sp=rl&sig=other"})}, SECRET)
    result = plan([shared], moved)
    assert (result.verdict, "lacks later writes" in result.notes) == ("passed", True), result


def test_retained_pvcs_of_the_new_name_win_over_the_predecessor(life, plan):
    start(life, "old")
    retained = list(map(name_of, life.api.all(PVC)))
    life.git.name, life.git.restore_from = "new", {"predecessor": "old"}
    life.sync()
    life.expect("It does not turn green", life.recovery_point)
    back = plan(manifests(life), renamed(life, "old"))
    assert (back.gates, f"retained PVCs {retained[0]}" in back.losses) == (["data-loss"], True)
    assert "starts from the newest backup" not in back.notes
    reverted = plan(manifests(life), manifests(life, name="old", restore_from={"optional": True}))
    assert (reverted.losses, reverted.errors) == ("", "")
    for name in retained:
        life.api.delete(PVC, name)
    life.expect("The PVCs stay", lambda: {*retained}.isdisjoint(map(name_of, life.api.all(PVC))))
    assert plan(manifests(life), renamed(life, "old")).verdict == "passed"


def test_class_renames_a_schedule_that_the_cluster_overrides(life, plan):
    life.git.class_name = "gold"
    own = [{"name": "standard", "retention": {"count": 90}}]
    in_annotation = {"metadata": {"annotations": {user_keys.SNAPSHOTS: json.dumps(own)}}}
    override = in_annotation if life.git.is_prometheus else {"spec": {"snapshots": own}}
    cluster, cluster_class = life.git._cluster, life.git._class
    life.git._cluster = lambda: [merged(one, override) for one in cluster()]
    start(life, "db")
    life.git._class = lambda name: json.loads(json.dumps(cluster_class(name)).replace('"standard"', '"often"'))
    cause = "must name a schedule of the class (often)"
    assert cause in plan([cluster_class("gold")], [life.git._class("gold")]).errors
    life.sync()
    life.expect("The cause is not reported", lambda: cause in life.conditions())
    if not life.git.is_prometheus:
        assert condition_of(life.adapter.user.cluster, "Accepted")["message"].startswith("spec.snapshots[0].name: ")

    def former_retentions():
        live = life.adapter.user.cluster
        locations = cluster_locations(ClusterName("default", "db"), live["metadata"]["annotations"], live["status"])
        return [one.schedule["retention"] for one in locations if one.state == "Former"]

    life.git._cluster = cluster
    life.sync()
    life.expect("The schedule is not replaced", former_retentions)
    assert former_retentions() == [{"count": 90}]


@pytest.mark.parametrize("declarer", ["cluster", "class"])
def test_retirement_is_data_loss_if_its_period_is_new_or_shorter(life, plan, declarer):
    life.git.class_name = "gold"
    start(life, "db")
    time = timestamp(life.kubernetes.now)

    def retired(period, time=time):
        retirement = merged({}, {"time": time, "expireAfter": period})
        if declarer == "cluster":
            return annotated(manifests(life), {user_keys.RETIRED: json.dumps(retirement)})
        return [merged(life.git._class("gold"), {"spec": {"retired": [retirement | {"namespace": "default"}]}})]

    def planned(*arguments):
        return plan(retired(*arguments), retired(*arguments))

    kept = planned(None)
    assert (kept.gates, "no new cluster recovers them" in kept.notes) == ([], True)
    expiring = planned("90d")
    assert (expiring.gates, "deleted 90d after it is gone" in expiring.losses) == (["data-loss"], True)
    if declarer == "cluster":
        assert not planned("90d", "2020-01-01T00:00:00Z").gates
    life.api.apply(merged({}, retired("90d")[0]), "git")
    life.wait(20)
    assert [planned(period).gates for period in ("30d", "90d", "120d", None)] == [["data-loss"], [], [], []]
