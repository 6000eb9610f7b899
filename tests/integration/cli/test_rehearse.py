"""`triad rehearse`, and rehearsals in the other commands. No operator runs: the tests write the statuses."""

import json
import signal
from functools import partial

import pytest
from kubernetes.client import ApiException

from common.resources.crd import build_crds
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name
from postgres_operator.application import POSTGRES
from tests.integration.cli.test_backups import HOURLY, first
from tests.integration.cli.test_plan import OURS, PASSWORD, etcd, manifest, text
from tests.support.cli import ROOT, Triad, samples
from tests.support.cli.reports import Unpacked, results
from tests.support.waiting import eventually

KIND = "EtcdRehearsal"
UPGRADE = etcd(version="3.7.3", snapshots=[HOURLY])
ENVIRONMENT = [{"name": "LOGIN", "value": PASSWORD}]


@pytest.fixture
def db(cluster, namespace):
    cluster.apply(etcd(snapshots=[HOURLY]), namespace)


@pytest.fixture
def upgrade_file(db, tmp_path):
    (tmp_path / "edit.yaml").write_text(text(UPGRADE))
    return tmp_path / "edit.yaml"


@pytest.fixture
def set_status(cluster, namespace):
    def patch(kind=KIND, **status):
        path = cluster.path(OURS, kind, namespace, first(cluster, namespace, OURS, kind)["metadata"]["name"])
        cluster.request("PATCH", f"{path}/status", {"status": status}, content_type="application/merge-patch+json")

    return patch


def dry_run(triad, *manifests, flags=()):
    done = triad("rehearse", "-f-", "--dry-run", "-ojson", *flags, stdin=text(*manifests))
    return json.loads(done.stdout)["spec"], done.stderr


def refusal(triad, *manifests, flags=()):
    return triad("rehearse", "-f-", "--dry-run", *flags, stdin=text(*manifests), code=1).stderr


def is_served(cluster, resource):
    """Discovery lists a kind some time after its CRD is established."""
    try:
        return bool(cluster.path(resource.api_version, resource.kind))
    except ApiException as error:
        assert error.status == 404
        return False


def test_template_is_the_spec_after_applying_and_the_rest_is_named(cluster, namespace, triad, db):
    cluster.patch(OURS, "EtcdCluster", namespace, "db", {"spec": {"rehearsal": {"members": 1, "deadlineSeconds": 60}}})
    edit = etcd(version="3.7.3") | {"metadata": {"name": "db", "labels": {"team": "a"}}}
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
    spec, notes = dry_run(triad, edit, settings, manifest("apps/v1", "Deployment", "app", {}), flags=["--deadline=1h"])
    template = spec.pop("template")
    assert spec == {"clusterName": "db", "members": 1, "deadlineSeconds": 3600}
    assert template["version"] == "3.7.3"
    assert "snapshots" not in template
    for part in ("metadata.labels.team", f"ConfigMap {namespace}/settings: it is new", "Deployment (1)"):
        assert part in notes
    assert "The edit of spec" not in notes
    assert cluster.list_(OURS, KIND, namespace) == []
    assert cluster.get(OURS, "EtcdCluster", namespace, "db")["spec"]["version"] == "3.6.16"


@pytest.mark.parametrize(
    ("api_version", "kind", "spec", "edit", "version"),
    [
        ("etcd.database.coreos.com/v1beta2", "EtcdCluster", {"size": 3}, {"version": "3.3.27"}, "3.3.27"),
        ("etcd.coreos.com/v1beta1", "Cluster", {"size": 3}, {"version": "3.2.32"}, "3.2.32"),
        (OURS, "ElasticsearchCluster", samples.manifest("es")["spec"], {"version": "9.2.0"}, "9.2.0"),
        (
            "enterprises.upmc.com/v1",
            "ElasticsearchCluster",
            {"master-node-replicas": 1, "data-node-replicas": 1, "data-volume-size": "1Gi"},
            {"elastic-search-image": "example.invalid/elasticsearch:6.8.23"},
            "6.8.23",
        ),
        ("monitoring.coreos.com/v1", "Prometheus", {"version": "v2.53.3"}, {"version": "v3.14.0"}, "v3.14.0"),
    ],
)
def test_each_kind_gets_a_template_that_the_api_server_accepts(
    cluster, namespace, triad, api_version, kind, spec, edit, version
):
    cluster.apply(manifest(api_version, kind, "db", spec), namespace)
    created, notes = dry_run(triad, manifest(api_version, kind, "db", spec | edit))
    assert version in str(created["template"])
    assert "Not rehearsed" not in notes


def test_registered_application_is_rehearsed_once_it_has_the_crd(cluster, namespace, kubeconfig, tmp_path, request):
    package = tmp_path / "example-1.dist-info"
    package.mkdir()
    (package / "METADATA").write_text("Name: example\nVersion: 1\n")
    entry_point = "postgres = postgres_operator.application:POSTGRES"
    (package / "entry_points.txt").write_text(f"[triad.applications]\n{entry_point}\n")
    triad = Triad(kubeconfig, environment={"PYTHONPATH": f"{tmp_path}:{ROOT}/deploy/examples/postgres"})

    def install(kind):
        (crd,) = build_crds([kind])
        cluster.apply(crd)
        request.addfinalizer(lambda: cluster.delete_manifest(crd, None))
        eventually(lambda: is_served(cluster, kind.resource))

    postgres = partial(manifest, POSTGRES.kind.resource.api_version, "PostgresCluster", "db", namespace=namespace)
    install(POSTGRES.kind)
    cluster.apply(postgres({"version": "17.8"}), namespace)
    assert "The CRD of PostgresRehearsal is not installed" in refusal(triad, postgres({"version": "17.9"}))
    install(POSTGRES.rehearsal_kind)
    assert dry_run(triad, postgres({"version": "17.9"}))[0]["template"]["version"] == "17.9"


def test_legacy_edit_that_the_conversion_loses_is_named(cluster, namespace, triad):
    legacy = ("etcd.database.coreos.com/v1beta2", "EtcdCluster", "db")
    cluster.apply(manifest(*legacy, {"size": 3, "pod": {}}), namespace)
    _, notes = dry_run(triad, manifest(*legacy, {"size": 5, "pod": {"busyboxImage": "example.invalid/busybox"}}))
    assert "Not rehearsed: The edit of spec.pod.busyboxImage" in notes
    assert "spec.size" not in notes


def test_refusals_say_what_to_do(cluster, namespace, triad, triad_as, db):
    assert "does not change the spec of etcd/db" in refusal(triad, etcd(snapshots=[HOURLY]))
    assert f"{namespace}/other does not exist" in refusal(triad, etcd("other"))
    assert "spec.version: Cannot rehearse a variable" in refusal(triad, etcd(version="${VERSION}"))
    assert "You may not create etcdrehearsals" in refusal(triad_as("view"), UPGRADE)
    cluster.apply(etcd("other"), namespace)
    assert "Name one" in refusal(triad, UPGRADE, etcd("other", size=5))
    _, notes = dry_run(triad, UPGRADE, etcd("other", size=5), flags=["db"])
    assert f"Not rehearsed: The edit of EtcdCluster {namespace}/other" in notes


@pytest.mark.parametrize(("phase", "code"), [("Succeeded", 0), ("Failed", 1)])
def test_result_has_the_steps_and_what_is_unchecked(triad, upgrade_file, set_status, phase, code):
    message = "the server says \x1b[2J"
    with triad.start("rehearse", "-f", upgrade_file) as process:
        set_status(
            phase=phase,
            message=message,
            steps=[{"name": "Apply", "result": phase, "durationSeconds": 179, "message": message}],
            backup="nightly",
            backupTime=samples.CREATED,
            unchecked=["spec.size is 1"],
            retainedVolumes=["pv-7"],
        )
        output, errors = process.communicate(timeout=120)
    assert process.returncode == code
    shown = " ".join(output.split())
    for part in (rf"Apply {phase} 2m59s the server says \x1b[2J", " old ", "Not checked: spec.size is 1", "pv-7"):
        assert part in shown
    assert ("passed" in shown) == (code == 0)
    assert "\x1b" not in errors


def test_rejected_rehearsal_ends_the_command(triad, upgrade_file, set_status):
    with triad.start("rehearse", "-f", upgrade_file) as process:
        set_status(conditions=[samples.condition("Accepted=False InvalidSpec spec.template: Expected more")])
        _, errors = process.communicate(timeout=120)
    assert process.returncode == 1
    assert "is rejected: spec.template: Expected more" in errors


def test_interruption_says_what_happens_to_the_copy(cluster, namespace, triad, upgrade_file):
    with triad.start("rehearse", "-f", upgrade_file) as process:
        name = process.stderr.readline().split()[-1]
        process.send_signal(signal.SIGINT)
        errors = process.stderr.read()
    assert process.returncode == 130
    assert f"deadline. `kubectl -n {namespace} delete etcdrehearsals.data.triad.dev {name}` removes it now" in errors
    assert cluster.get(OURS, KIND, namespace, name)


def test_other_commands_show_a_rehearsal_and_its_copy(cluster, namespace, triad, db, set_status, tmp_path):
    pod = {"spec": {"containers": [{"name": "check", "env": ENVIRONMENT}]}}
    check = {"image": "example.invalid/check", "args": ["-c", "login word-in-a-script"], "podTemplate": pod}
    spec = {"clusterName": "db", "template": UPGRADE["spec"] | {"podTemplate": pod}, "check": check}
    cluster.apply(manifest(OURS, KIND, "try", spec), namespace)
    uid = cluster.get(OURS, KIND, namespace, "try")["metadata"]["uid"]
    owner = {"apiVersion": OURS, "kind": KIND, "name": "try", "uid": uid}
    metadata = {"name": copy_name(uid), "annotations": {REHEARSAL_UID: uid}, "ownerReferences": [owner]}
    cluster.apply(etcd() | {"metadata": metadata}, namespace)

    assert triad("status").stdout.count("Disposable copy for rehearsal/try") == 1
    assert "Disposable copy for rehearsal/try" in triad("why", copy_name(uid)).stdout
    health = results(triad, "--no-jobs")["Health"]
    assert "etcdrehearsal/try is Stale" in health
    assert "Disposable copy" in health
    completion = {"_TRIAD_COMPLETE": "bash_complete", "COMP_WORDS": "triad why rehearsal/", "COMP_CWORD": "2"}
    assert "rehearsal/try" in triad(**completion).stdout

    line = "a line of the check's output"
    output = f"{line}. And more."
    conditions = [samples.condition(f"Succeeded=False CheckFailed {output}")]
    set_status(phase="Failed", message=output, record="the-encoded-specs", conditions=conditions)
    quoted = samples.condition(f"UpgradeRehearsed=False RehearsalFailed It failed: {line}")
    set_status("EtcdCluster", conditions=[quoted])
    assert triad.json("status", "db")["rehearsals"] == [{"name": "try", "phase": "Failed", "message": output}]
    assert triad.json("why", "rehearsal/try")["blockers"][0]["remedy"]
    triad("support-bundle", "--no-logs", "--file", tmp_path / "support.tar.gz")
    archive = Unpacked(tmp_path / "support.tar.gz")
    assert archive.leaks([PASSWORD, "word-in-a-script", "the-encoded-specs", line]) == {}
    assert "CheckFailed" in archive[f"namespaces/{namespace}/{KIND}.data.triad.dev/try.yaml"]


def test_upgrade_that_waits_for_its_rehearsal_counts_as_an_edit(cluster, namespace, triad, set_status):
    cluster.apply(UPGRADE, namespace)
    set_status("EtcdCluster", conditions=[samples.condition("UpgradeRehearsed=False RehearsalFailed")])
    assert dry_run(triad, UPGRADE)[0]["template"]["version"] == "3.7.3"


def test_plan_of_a_rehearsal_reports_a_missing_backup_or_what_is_unchecked(cluster, namespace, triad, set_status):
    cluster.apply(etcd(), namespace)
    rehearsal = text(manifest(OURS, KIND, "try", {"clusterName": "db", "template": UPGRADE["spec"], "members": 1}))
    set_status("EtcdCluster", **samples.manifest("etcd", lastSnapshotTime=None)["status"])
    assert "NoBackup" in str(triad.json("plan", "-f-", stdin=rehearsal, code=1))
    cluster.apply(etcd(snapshots=[HOURLY]), namespace)
    set_status("EtcdCluster", conditions=[samples.condition("Accepted=True Accepted") | {"observedGeneration": 2}])
    shown = triad("plan", "-f-", "--fail-on=restart,data-loss", stdin=rehearsal).stdout
    assert "Not checked: spec.size is 1 instead of 3" in shown


def test_plan_suggests_a_rehearsal_for_an_irreversible_upgrade(cluster, namespace, triad, set_status):
    sample = samples.manifest("es")
    set_to = partial(manifest, OURS, sample["kind"], "db")
    cluster.apply(set_to(sample["spec"]), namespace)
    set_status(sample["kind"], **sample["status"])

    def suggests(**edit):
        return "`triad rehearse`" in triad("plan", "-f-", stdin=text(set_to(sample["spec"] | edit))).stdout

    assert suggests(version="9.2.0")
    assert not suggests(plugins=["analysis-icu"])
