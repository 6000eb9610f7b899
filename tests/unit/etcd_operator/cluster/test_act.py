"""A destructive step is refused if the live cluster no longer allows it."""

from unittest.mock import AsyncMock

import pytest
from msgspec.structs import replace

from common.features.certificates.calls import RemovePreviousCas
from common.kube.errors import Conflict
from etcd_operator.api import v1
from etcd_operator.cluster import calls
from etcd_operator.cluster.act import act
from etcd_operator.cluster.preconditions import PreconditionError
from etcd_operator.membership.observation import NOSPACE, Alarm, DataFault
from etcd_operator.operator import OPERATOR
from etcd_operator.restore.recovery import ActiveRebuild, FinishedRecovery
from tests.support.etcd.imports import importing
from tests.support.etcd.observations import cluster, new, terminating
from tests.support.etcd.operations import (
    recovering,
)
from tests.support.etcd.resources import CLUSTER, Cluster
from tests.unit.etcd_operator.restore.test_stages import under_way
from tests.unit.etcd_operator.volumes.test_move import moving

REMOVE = calls.RemoveMember("db-2", 0x102)
RESTART = calls.RestartMember("db-2", "pod-c", 0x102)
DEFRAGMENT = calls.Defragment("db-2", 0x102)
VERIFY = calls.VerifyCopies(0x101)
LOSS = calls.ConfirmLoss(("db-1", "db-2"))
LOST = cluster(lost="bc", known=False)
FORCING = ActiveRebuild(id="b", stage="Forcing", survivor="db-0", member=0x100, volume="claim-a", before=0, lost=())


def corrupt(observed, name):
    return replace(
        observed, pods=tuple(replace(p, sign=DataFault.BROKEN) if p.name == name else p for p in observed.pods)
    )


@pytest.mark.parametrize(
    ("call", "live", "why"),
    [
        (REMOVE, cluster(down="a"), "has no quorum"),
        (REMOVE, terminating(cluster(), "ab"), "are being deleted"),
        (replace(REMOVE, unstarted=True), cluster(), "has started"),
        (replace(REMOVE, spoiled=True), cluster(), "no longer corrupt"),
        (replace(REMOVE, spoiled=True), corrupt(cluster(down="bc"), "db-2"), "healthy members have no quorum"),
        (calls.RemoveMember("old-y", 0x901), importing("ab"), "not part of the cutover"),
        (calls.AddLearner("db-2", "url"), importing("ab", stage="Aborting"), "import is aborting"),
        (calls.PromoteMember("db-2", 0x102), importing("abc", learner="c"), "keep their majority"),
        (RESTART, terminating(cluster(), "abc"), "is being deleted"),
        (DEFRAGMENT, cluster(down="a"), "has no quorum"),
        (DEFRAGMENT, cluster(down="c"), "not responding"),
        (DEFRAGMENT, cluster(leader="c"), "is the leader"),
        (DEFRAGMENT, cluster(down="b"), "quorum would be lost"),
        (calls.Compact(5), cluster(), "alarm was cleared"),
        (VERIFY, moving("abc"), "must join first"),
        (VERIFY, moving("abcd", behind="c"), "must be healthy"),
        (VERIFY, moving("abcd", unready="c"), "must be ready"),
        (VERIFY, terminating(moving("abcd"), "c"), "is being deleted"),
        (VERIFY, replace(moving("abcd"), alarms=(Alarm(0x100, NOSPACE),)), "is active"),
        (calls.ConfirmNoVolume("sts"), cluster(), "a volume was bound"),
        (calls.ConfirmNoVolume("sts"), new(), "was replaced"),
        (calls.ConfirmNoEarlierCluster(), cluster(), "earlier cluster"),
        (calls.ConfirmClaimsNotDeleted(("db-1",)), terminating(cluster(), "b"), "is being deleted"),
        (
            calls.ConfirmRestore("r1"),
            recovering(cluster(), finished=(FinishedRecovery(id="r1", time="", source=""),)),
            "already finished",
        ),
        (calls.ConfirmRestore("r2"), under_way(cluster(), "Stopping"), "in progress"),
        (calls.ConfirmRestore("r1"), recovering(LOST, rebuild=FORCING), "in progress"),
        (calls.ConfirmRestore("r1"), terminating(cluster(), "b"), "is being deleted"),
        (calls.ConfirmStopped("r1"), replace(cluster(), stateful_set=None), "still running"),
        (calls.ConfirmStopped("r1"), replace(cluster(), pods=()), "still running"),
        (calls.ConfirmVolume("db-0", "earlier"), cluster(), "changed after"),
        (LOSS, cluster(lost="bc"), "has a quorum"),
        (LOSS, replace(LOST, denying=("db-0",)), "deny the operator"),
        (LOSS, cluster(lost="b", known=False), "db-2 is not lost"),
        (LOSS, terminating(LOST, "a"), "is being deleted"),
        (replace(LOSS, corrupt=("db-0",)), LOST, "not corrupt"),
        (calls.UpdatePeerUrls("db-1", 0x101, ("https://db-1",)), cluster(), "have changed"),
    ],
)
async def test_call_is_refused(monkeypatch, call, live, why):
    monkeypatch.setattr("etcd_operator.cluster.act.observe_live", AsyncMock(return_value=live))
    for subject in ("cluster", "tls", "maintenance"):
        monkeypatch.setattr(f"etcd_operator.{subject}.act.session", lambda *_, **__: pytest.fail("etcd is called"))
    caches = Cluster()
    with pytest.raises(PreconditionError, match=why):
        await act(call, caches.add(v1.KIND, "db", CLUSTER), caches.world, client=None)


async def test_previous_ca_is_kept_unless_the_live_members_do_without_it(monkeypatch):
    monkeypatch.setattr("etcd_operator.tls.act.observe_live", AsyncMock(return_value=cluster()))
    caches = Cluster()
    with pytest.raises(Conflict, match="still in use"):
        await OPERATOR.act(RemovePreviousCas("db-ca", "key"), caches.add(v1.KIND, "db", CLUSTER), caches.world, None)
