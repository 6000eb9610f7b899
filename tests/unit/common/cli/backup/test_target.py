"""Which cluster a restore creates, for every kind that has snapshots."""

from dataclasses import replace
from pathlib import Path

import pytest

from common.cli.backup.bucket import listing_job
from common.cli.backup.subject import subject_of
from common.cli.backup.target import choose_target, creation_fields
from common.cli.clusters import all_kinds
from common.cli.errors import CommandError
from common.cli.features.backup import Place
from common.cli.features.cluster import Cluster
from common.features.backups.api import Destination
from common.manifests.check import check
from common.manifests.document import Document, Position
from common.manifests.read import read_manifests
from common.workload.job_defaults import JobDefaults

DEPLOY = Path(__file__).parents[5] / "deploy"
SCHEDULE = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "hot", "prefix": "db"}}


def live(manifest):
    manifest = manifest | {"metadata": manifest["metadata"] | {"namespace": "team", "uid": "uid-1"}}
    wanted = (manifest["apiVersion"], manifest["kind"])
    kinds = ((a, kind) for a, kind in all_kinds() if (kind.resource.api_version, kind.resource.kind) == wanted)
    return next((subject_of(Cluster(a, kind, manifest)) for a, kind in kinds), None)


def etcd(name, **spec):
    kind = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster"}
    return kind | {"metadata": {"name": name}, "spec": {"version": "3.6.16", **spec}}


def document(manifest):
    return Document(manifest, "db.yaml", Position(1))


EXAMPLES = [s for d in read_manifests([str(p) for p in sorted(DEPLOY.glob("*/examples"))]) if (s := live(d.object))]


def test_the_examples_cover_every_kind_with_snapshots():
    assert len({subject.kind.key for subject in EXAMPLES}) == 6


@pytest.mark.parametrize("subject", EXAMPLES, ids=str)
def test_a_copy_is_a_valid_cluster_of_the_current_kind(subject):
    kind = subject.feature.CLUSTER_KINDS[0]
    manifest = {"apiVersion": kind.resource.api_version, "kind": kind.resource.kind, "metadata": {"name": "copy"}}
    findings = check(document(manifest | {"spec": choose_target(subject, "copy").template}), kind)
    assert [str(finding) for finding in findings if finding.error] == []


@pytest.mark.parametrize("subject", EXAMPLES, ids=str)
def test_the_listing_job_needs_no_data_volume_and_no_fixed_user(subject):
    place = Place(Destination(bucket="hot"), "the flags")
    defaults = JobDefaults(image="triad:2", assigned_uids=True)
    pod = listing_job("list", subject, place, defaults, {}, 60)["spec"]["template"]["spec"]
    assert pod["volumes"] == [{"name": "kube-root-ca", "configMap": {"name": "kube-root-ca.crt", "optional": True}}]
    assert pod["securityContext"].get("runAsUser") not in (65532, 65534)


def test_the_listing_job_has_the_clusters_labels():
    subject = live(etcd("db", commonMetadata={"labels": {"team": "shop"}}))
    place = Place(Destination(bucket="hot"), "the flags")
    job = listing_job("list", subject, place, JobDefaults(image="triad:2"), {}, 60)
    assert job["metadata"]["labels"]["team"] == job["spec"]["template"]["metadata"]["labels"]["team"] == "shop"


def test_a_copy_keeps_the_schedules_that_only_its_replacement_runs():
    schedule = SCHEDULE | {"destination": {"bucket": "hot"}}
    subject = live(etcd("db", snapshots=[schedule], paused=True))
    fields = creation_fields(choose_target(subject, "copy"), "db")
    assert fields == {"template": {"version": "3.6.16", "snapshots": [schedule]}, "copyOf": "db"}


@pytest.mark.parametrize(
    ("prefix", "own"), [("db", "copy"), ("db/etcd/db/", "db/etcd/copy"), ("db/hourly", "copy/hourly"), ("a", "a-copy")]
)
def test_a_copy_gets_prefixes_next_to_those_of_the_original(prefix, own):
    def schedule(prefix):
        second = {"schedule": "@daily", "destination": {"bucket": "cold", "prefix": prefix}}
        return SCHEDULE | {"destination": {"bucket": "hot", "prefix": prefix}, "copy": second}

    target = choose_target(live(etcd("db", snapshots=[schedule(prefix)])), "copy")
    assert target.template["snapshots"] == [schedule(own)]
    assert target.origin == f"the spec of etcd/db, with its backups under {own}"


@pytest.mark.parametrize(("prefix", "fields"), [("team/db", {}), ("team/db/uid-1", {}), ("main", {"copyOf": ""})])
def test_a_deleted_cluster_that_gets_its_own_name_is_no_copy(prefix, fields):
    subject = replace(live(etcd("db")), live=None, documents=[document(etcd("db"))])
    assert creation_fields(choose_target(subject, None), prefix) == {"template": {"version": "3.6.16"}, **fields}


def test_a_copy_gets_no_writable_volume_of_the_original():
    volumes = [{"name": "logs", "persistentVolumeClaim": {"claimName": "logs"}}, {"name": "a", "emptyDir": {}}]
    target = choose_target(live(etcd("db", podTemplate={"spec": {"volumes": volumes}})), "copy")
    assert target.template["podTemplate"]["spec"]["volumes"] == [{"name": "logs", "emptyDir": {}}, volumes[1]]
    assert target.origin == "the spec of etcd/db, without spec.podTemplate.spec.volumes[logs]"


def test_the_manifest_of_the_new_cluster_is_used_as_it_is():
    own = etcd("copy", size=1, snapshots=[SCHEDULE])
    assert choose_target(replace(live(etcd("db")), documents=[document(own)]), "copy").template == own["spec"]


@pytest.mark.parametrize("into", ["", "Copy", "a" * 53])
def test_an_unusable_name_never_means_a_restore_in_place(into):
    with pytest.raises(CommandError, match="--into: Expected a name"):
        choose_target(live(etcd("db")), into)
