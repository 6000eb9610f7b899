"""A finished snapshot or restore does not run again when a tool re-creates it."""

import pytest

from common.control.key import Key
from common.control.reporting import one_shot
from prom_operator.api import v1_restore, v1_snapshot
from tests.support.prom.observations import prometheus
from tests.unit.prom_operator.backup.test_analyze import snapshot
from tests.unit.prom_operator.restore.test_analyze import reconcile, restore, world

DONE = {"phase": "Succeeded", "completionTime": "2026-01-01T00:00:00Z"}


def with_metadata(manifest, **metadata):
    return {**manifest, "metadata": {**manifest["metadata"], **metadata}}


@pytest.mark.parametrize(("kind", "manifest"), [(v1_restore.KIND, restore), (v1_snapshot.KIND, snapshot)])
def test_an_imported_resource_keeps_its_result(kind, manifest):
    cluster = world(manifest())
    name = manifest()["metadata"]["name"]
    record = one_shot.annotation(cluster.world.resource(Key(kind.key, "default", name)), DONE)
    cluster.put(with_metadata(manifest(), uid="imported", annotations={one_shot.ANNOTATION: record}))
    plan = cluster.plan(name, kind=kind.resource.kind)
    assert (plan.steps, plan.status) == ((), DONE)


def test_a_restore_that_velero_imports_without_a_record_creates_no_pvcs():
    plan = reconcile(world(with_metadata(restore(), labels={"velero.io/restore-name": "r"})))
    assert (plan.steps, plan.reasons[0].code) == ((), "Imported")


def test_a_restore_from_git_does_not_touch_the_prometheus_that_it_created():
    plan = reconcile(world(restore(), prometheus("q")))
    assert (plan.steps, plan.status["phase"]) == ((), "Failed")
