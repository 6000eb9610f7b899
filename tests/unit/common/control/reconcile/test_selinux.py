"""A Job that shares a running member's volume relabels it with a level that the member can use too."""

import msgspec
import pytest

from common.control.metadata.manifests import built_hash
from common.control.operator import World
from common.control.plan import Apply, Plan, Step
from common.control.reconcile.selinux import with_shared_level
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.lookup import Lookup
from common.kube.objects import ObjectMeta
from etcd_operator.restore.objects import cleanup_job
from tests.support.etcd.observations import cluster
from tests.support.prom.observations import applied
from tests.support.prom.operations import accepted, request_snapshot

SHARED = {"level": "s0"}


class Discovery:
    """An API server that serves only these paths."""

    def __init__(self, version, *groups):
        self._bodies = {"/version": {"gitVersion": version}}
        self._groups = groups

    async def serves_group(self, group):
        return group in self._groups

    async def get_as(self, resource, namespace, name, type_):
        body = self._bodies.get(resource.path(namespace, name))
        return body and msgspec.convert(body, type_)


def security_context(manifest):
    return manifest["spec"].get("jobTemplate", manifest)["spec"]["template"]["spec"]["securityContext"]


def snapshot_contexts(world):
    plans = (request_snapshot(world), request_snapshot(world, schedule="@daily"))
    return [security_context(manifest) for plan in plans for manifest in applied(plan)]


def test_prometheus_snapshots_get_the_shared_level():
    assert [context["seLinuxOptions"] for context in snapshot_contexts(accepted())] == [SHARED, SHARED]


def test_the_level_of_the_server_is_kept():
    own = {"level": "s0:c1,c2"}
    world = accepted(securityContext={"seLinuxOptions": own})
    assert [context["seLinuxOptions"] for context in snapshot_contexts(world)] == [own, own]


async def planned(job, server):
    world = World((), (), clock=float)
    world.lookup = Lookup(server)
    (step,) = (await with_shared_level(Plan((Step(Apply(job), ""),)), world)).steps
    return step.action.object


@pytest.mark.parametrize(("version", "policy"), [("v1.32.9", None), ("v1.33.0-eks-1", "Recursive")])
async def test_the_volume_is_relabeled_and_not_mounted_again(version, policy):
    built = cleanup_job(cluster(), "db-0")
    job = await planned(built, Discovery(version))
    assert security_context(job)["seLinuxOptions"] == SHARED
    assert security_context(job).get("seLinuxChangePolicy") == policy
    stored = msgspec.convert(with_applied_hash(job)["metadata"], ObjectMeta)
    assert built_hash(stored) == with_applied_hash(built)["metadata"]["annotations"][APPLIED_HASH]


async def test_openshift_chooses_the_level():
    built = cleanup_job(cluster(), "db-0")
    assert await planned(built, Discovery("v1.34.0", "security.openshift.io")) == built
