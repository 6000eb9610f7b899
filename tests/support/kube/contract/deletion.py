"""Preconditions of a deletion, finalizers, the garbage collector and namespaces."""

import pytest

from common.kube.errors import Conflict, Forbidden, Invalid, NotFound
from common.kube.resource import CONFIG_MAP, NAMESPACE, POD
from common.testing.kubernetes.documents import is_terminating
from tests.support.kube.contract.session import HOLD, POD_SPEC, WIDGET, owned_by, owner_uids, uid_of, version_of

HELD = {"finalizers": [HOLD]}
RELEASED = {"finalizers": None}


class Deletion:
    async def test_preconditions_block_a_deletion(self, kube):
        stale = await kube.create(CONFIG_MAP, "x")
        current = await kube.patch(CONFIG_MAP, "x", data={"k": "1"})
        for precondition in ({"uid": "another"}, {"resource_version": version_of(stale)}):
            with pytest.raises(Conflict):
                await kube.delete(CONFIG_MAP, "x", **precondition)
        assert await kube.delete(CONFIG_MAP, "x", uid=uid_of(current), resource_version=version_of(current))
        assert not await kube.delete(CONFIG_MAP, "x", uid=uid_of(current))

    async def test_finalizer_keeps_a_deleted_object(self, kube):
        await kube.create(WIDGET, "x", metadata=HELD)
        await kube.delete(WIDGET, "x")
        terminating = await kube.get(WIDGET, "x")
        assert is_terminating(terminating)
        assert terminating["metadata"]["generation"] == 2
        assert await kube.delete(WIDGET, "x")
        assert await kube.get(WIDGET, "x") == terminating
        with pytest.raises(Conflict, match="AlreadyExists"):
            await kube.create(WIDGET, "x")
        await kube.patch(WIDGET, "x", metadata=RELEASED)
        assert await kube.get(WIDGET, "x") is None

    async def test_deletion_can_be_neither_undone_nor_prolonged(self, kube):
        await kube.create(CONFIG_MAP, "x", metadata=HELD)
        await kube.delete(CONFIG_MAP, "x")
        assert is_terminating(await kube.patch(CONFIG_MAP, "x", metadata={"deletionTimestamp": None}))
        assert is_terminating(await kube.apply(CONFIG_MAP, "x", data={"k": "1"}))
        with pytest.raises(Invalid, match="no new finalizers"):
            await kube.patch(CONFIG_MAP, "x", metadata={"finalizers": [HOLD, f"{HOLD}-too"]})
        await kube.patch(CONFIG_MAP, "x", metadata=RELEASED)

    async def test_only_a_pod_on_a_node_has_a_grace_period(self, kube):
        await kube.create(POD, "unscheduled", spec=POD_SPEC)
        await kube.create(POD, "scheduled", spec=POD_SPEC | {"nodeName": "absent"})
        for name in ("unscheduled", "scheduled"):
            await kube.delete(POD, name)
        assert await kube.get(POD, "unscheduled") is None
        assert is_terminating(await kube.get(POD, "scheduled"))

    async def test_background_deletion_cascades(self, kube):
        owner = await kube.create(CONFIG_MAP, "owner")
        child = await kube.create(CONFIG_MAP, "child", metadata=owned_by(owner, blockOwnerDeletion=True))
        await kube.create(CONFIG_MAP, "grandchild", metadata=owned_by(child))
        await kube.delete(CONFIG_MAP, "owner")
        assert await kube.get(CONFIG_MAP, "owner") is None
        await kube.until_gone(CONFIG_MAP, "grandchild")
        assert await kube.get(CONFIG_MAP, "child") is None

    @pytest.mark.parametrize("propagation", ["Background", "Foreground"])
    async def test_object_with_another_owner_survives(self, kube, propagation):
        deleted, other = [await kube.create(CONFIG_MAP, name) for name in ("deleted", "other")]
        await kube.create(CONFIG_MAP, "child", metadata=owned_by(deleted, other, blockOwnerDeletion=True))
        await kube.delete(CONFIG_MAP, "deleted", propagation=propagation)
        child = await kube.until(CONFIG_MAP, "child", lambda found: owner_uids(found) == {uid_of(other)})
        assert not is_terminating(child)

    async def test_successor_with_the_same_name_is_not_the_owner(self, kube):
        predecessor = await kube.create(CONFIG_MAP, "owner")
        await kube.delete(CONFIG_MAP, "owner")
        await kube.create(CONFIG_MAP, "owner")
        await kube.create(CONFIG_MAP, "child", metadata=owned_by(predecessor))
        await kube.until_gone(CONFIG_MAP, "child")

    async def test_owner_in_another_namespace_counts_as_absent(self, kube):
        other = kube.within(await kube.create_cluster_scoped(NAMESPACE))
        await kube.create(CONFIG_MAP, "child", metadata=owned_by(await other.create(CONFIG_MAP, "owner")))
        await kube.until_gone(CONFIG_MAP, "child")

    async def test_dependents_outlive_an_owner_that_a_finalizer_keeps(self, kube):
        owner = await kube.create(CONFIG_MAP, "owner", metadata=HELD)
        child = await kube.create(CONFIG_MAP, "child", metadata=owned_by(owner))
        await kube.delete(CONFIG_MAP, "owner")
        await kube.await_garbage_collection()
        assert await kube.get(CONFIG_MAP, "child") == child
        await kube.patch(CONFIG_MAP, "owner", metadata=RELEASED)
        await kube.until_gone(CONFIG_MAP, "child")

    async def test_orphans_lose_their_reference_before_the_owner_goes(self, kube):
        owner = await kube.create(CONFIG_MAP, "owner")
        await kube.create(CONFIG_MAP, "child", metadata=owned_by(owner))
        await kube.delete(CONFIG_MAP, "owner", propagation="Orphan")
        await kube.until_gone(CONFIG_MAP, "owner")
        assert owner_uids(await kube.get(CONFIG_MAP, "child")) == set()

    async def test_foreground_deletion_waits_only_for_blocking_dependents(self, kube):
        owner = await kube.create(CONFIG_MAP, "owner")
        await kube.create(CONFIG_MAP, "blocking", metadata=HELD | owned_by(owner, blockOwnerDeletion=True))
        await kube.create(CONFIG_MAP, "other", metadata=HELD | owned_by(owner))
        await kube.delete(CONFIG_MAP, "owner", propagation="Foreground")
        for name in ("blocking", "other"):
            await kube.until_terminating(CONFIG_MAP, name)
        await kube.await_garbage_collection()
        assert (await kube.get(CONFIG_MAP, "owner"))["metadata"]["finalizers"] == ["foregroundDeletion"]
        await kube.patch(CONFIG_MAP, "blocking", metadata=RELEASED)
        await kube.until_gone(CONFIG_MAP, "owner")
        await kube.patch(CONFIG_MAP, "other", metadata=RELEASED)

    async def test_background_deletion_ends_a_foreground_deletion(self, kube):
        owner = await kube.create(CONFIG_MAP, "owner")
        await kube.create(CONFIG_MAP, "child", metadata=HELD | owned_by(owner, blockOwnerDeletion=True))
        await kube.delete(CONFIG_MAP, "owner", propagation="Foreground")
        await kube.until_terminating(CONFIG_MAP, "child")
        await kube.delete(CONFIG_MAP, "owner")
        assert await kube.get(CONFIG_MAP, "owner") is None
        await kube.patch(CONFIG_MAP, "child", metadata=RELEASED)

    @pytest.mark.parametrize("write", ["create", "apply"])
    async def test_nothing_is_created_in_an_absent_namespace(self, kube, write):
        with pytest.raises(NotFound):
            await getattr(kube.within("contract-absent"), write)(CONFIG_MAP, "x")

    async def test_deleted_namespace_takes_no_new_objects_and_loses_its_own(self, kube):
        other = kube.within(await kube.create_cluster_scoped(NAMESPACE))
        await other.create(CONFIG_MAP, "x")
        kept = await kube.create(CONFIG_MAP, "x")
        await kube.delete(NAMESPACE, other.namespace)
        with pytest.raises(Forbidden, match="being terminated"):
            await other.create(CONFIG_MAP, "y")
        # The namespace controller first empties those of all earlier tests, so only the test's own timeout applies.
        await other.until_gone(CONFIG_MAP, "x", timeout=None)
        assert await kube.get(CONFIG_MAP, "x") == kept
