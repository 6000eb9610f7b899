"""Which clusters are closed to clients, and when one opens."""

import pytest
from msgspec.structs import replace

from common.control.objects.closed_service import CLOSED_LABEL
from common.sdk.recovery import BackupSearch, Request
from es_operator.api.versions import Version
from es_operator.backup.rules import pre_upgrade_snapshot
from es_operator.cluster.state import InitialRestore
from es_operator.restore.initial_rules import record_initial_restore
from es_operator.workload.observation import Pvc
from es_operator.workload.services import services
from tests.support.es.observations import condition, replaced, running, spec_of

PENDING = InitialRestore(since="2026-01-01T00:00:00Z")
RESTORED = replace(PENDING, phase="Restored")
SCHEDULE = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}


def cluster(in_config_map, *on_pvcs, **more):
    observed = running(spec_of(restoreFrom={}, snapshots=[SCHEDULE], kibana={}), **more)
    pvcs = tuple(Pvc(name=f"data-{n}", uid=str(n), initial_restore=record) for n, record in enumerate(on_pvcs))
    return replaced(observed, record=replace(observed.record, initial_restore=in_config_map), claims=pvcs)


def is_closed(observed):
    return CLOSED_LABEL in services(observed)[0]["spec"]["selector"]


@pytest.mark.parametrize("phase", ["", "Restoring", "Failed"])
@pytest.mark.parametrize("on_pvc", [None, PENDING], ids=["upgrade", "rollback and upgrade"])
def test_cluster_that_an_earlier_release_has_served_keeps_its_endpoints(phase, on_pvc):
    assert not is_closed(cluster(None, on_pvc, initial_restore_phase=phase))


def test_new_pvc_from_the_claim_template_does_not_close_the_cluster():
    assert not is_closed(cluster(RESTORED, PENDING))
    assert not is_closed(replaced(cluster(None, PENDING, RESTORED), record=None))
    assert is_closed(replaced(cluster(None, PENDING, PENDING), record=None))


def test_closed_cluster_is_unavailable_but_not_degraded():
    observed = cluster(PENDING, initial_restore_phase="Restoring")
    assert [condition(observed, type_).status for type_ in ("Available", "Degraded", "KibanaAvailable")] == [
        "False"
    ] * 3


@pytest.mark.parametrize("unfinished", [{"initial_restore_phase": "Pending"}, {"is_restoring": True}])
def test_nothing_opens_the_cluster_during_its_restore(unfinished):
    observed = cluster(PENDING, PENDING, was_restored=True)
    observed = replaced(observed, backup_search=BackupSearch(request=Request(digest="d", empty="Always", is_new=True)))
    assert record_initial_restore(observed) is not None
    assert record_initial_restore(replaced(observed, **unfinished)) is None


def test_upgrade_takes_no_snapshot_of_incomplete_data():
    assert pre_upgrade_snapshot(cluster(PENDING), Version(9, 1, 0)) is None
    assert pre_upgrade_snapshot(cluster(RESTORED), Version(9, 1, 0)) is not None
