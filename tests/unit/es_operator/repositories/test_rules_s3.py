"""Destinations that the nodes cannot use, or cannot use yet, and what the conditions advise."""

import pytest

from common.control.plan import Apply
from es_operator.analyze import analyze
from es_operator.api import v1, v1_snapshot
from es_operator.cluster.observe_cache import observe_cached
from es_operator.repositories.observation import RepositoryObservation
from es_operator.repositories.observe import with_repositories
from tests.support.es.observations import outdated, running, spec_of, with_cluster
from tests.support.es.s3_access import ROLE, rolled_out, scheduled, with_pods
from tests.unit.es_operator.restore.test_controller import PLACE, FakeCaches

KMS = {"encryption": {"algorithm": "aws:kms"}}


def condition(observed):
    return next(c for c in analyze(observed).conditions if c.type == "SnapshotsSucceed")


def job_kinds(observed):
    applied = (step.action.object["kind"] for step in analyze(observed).steps if isinstance(step.action, Apply))
    return {kind for kind in applied if kind.endswith("Job")}


def lacking(**spec):
    return with_cluster(running(scheduled("7.17.29", **spec)), s3_plugin={"c-es-all-0": False})


@pytest.mark.parametrize(
    ("version", "to", "field"),
    [("7.17.29", {"webIdentity": ROLE}, "webIdentity"), ("9.2.0", KMS, "encryption"), ("2.19.4", KMS, "encryption")],
)
def test_what_a_version_cannot_do_is_refused_by_name(version, to, field):
    observed = running(scheduled(version, to=to))
    assert (condition(observed).status, condition(observed).reason) == ("False", "DestinationUnsupported")
    assert f"{version} cannot" in condition(observed).message
    assert f"destination.{field}" in condition(observed).message
    assert job_kinds(observed) == set()


def test_opensearch_3_1_can_name_a_kms_key():
    assert job_kinds(running(scheduled("3.1.0", to=KMS))) == {"CronJob", "Job"}


def test_a_second_role_is_refused():
    spec = scheduled(to={"webIdentity": ROLE})
    other = {"bucket": "others", "webIdentity": {"roleArn": "arn:aws:iam::111122223333:role/other"}}
    spec["snapshots"].append({"name": "second", "schedule": "@daily", "destination": other})
    assert condition(running(spec)).message.startswith("second: A node has only one identity")


def test_the_repository_is_verified_once_the_pods_have_the_token():
    observed = running(scheduled(to={"webIdentity": ROLE}))
    assert (condition(observed).reason, job_kinds(observed)) == ("AwaitingNodeRestart", {"CronJob"})
    assert job_kinds(rolled_out(observed)) == {"CronJob", "Job"}


def test_pods_of_0_1_0_keep_taking_snapshots_with_what_their_user_gave_them():
    observed = with_pods(running(scheduled(serviceAccountName="search")), old_defaults=True)
    assert job_kinds(observed) == {"CronJob", "Job"}


@pytest.mark.parametrize(
    ("observed", "advice"),
    [
        (with_pods(lacking(), old_defaults=True), "add repository-s3 to spec.plugins"),
        (outdated(lacking()), "installs it when it starts"),
        (rolled_out(lacking()), "could not download it"),
    ],
)
def test_a_missing_plugin_has_a_remedy_even_without_keys(observed, advice):
    assert (condition(observed).reason, job_kinds(observed)) == ("PluginMissing", {"CronJob"})
    assert advice in condition(observed).message


async def test_only_unfinished_requests_for_the_cluster_count():
    there = FakeCaches()
    key = there.add(v1.KIND, "c", spec_of(version="7.17.29"))
    there.cluster("source", place={**PLACE, "bucket": "restored"})
    there.restore(source={"clusterName": "source"})
    there.add(v1_snapshot.KIND, "done", {"clusterName": "c", "destination": {"bucket": "done"}}, phase="Succeeded")
    there.add(v1_snapshot.KIND, "other", {"clusterName": "source", "destination": {"bucket": "other"}})
    there.add(v1_snapshot.KIND, "due", {"clusterName": "c", "destination": {"bucket": "due"}})
    found: RepositoryObservation = (
        await with_repositories(observe_cached(key, there.world.resource(key), there.world), there.world)
    ).s3
    assert [destination.bucket for destination in found.requested] == ["restored", "due"]


async def test_kms_blocks_an_on_demand_snapshot_but_not_a_restore():
    there = FakeCaches()
    there.cluster()
    snapshot = there.add(v1_snapshot.KIND, "one", {"clusterName": "c", "destination": PLACE | KMS})
    assert (await there.plan(snapshot)).reasons[0].code == "DestinationUnsupported"
    assert "--bucket=backups" in await there.job_args(there.restore(source={"destination": PLACE | KMS}))
