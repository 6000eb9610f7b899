"""PVCs, StatefulSets and Jobs. There is no kubelet, so a test writes the status of a pod itself."""

from itertools import count

import pytest

from common.kube.errors import Forbidden, Invalid
from common.kube.resource import CONTROLLER_REVISION, JOB, PERSISTENT_VOLUME, POD, PVC, STATEFUL_SET, STORAGE_CLASS
from common.testing.kubernetes.documents import at, is_terminating, merged
from tests.support.kube.contract.session import CLAIM_SPEC, POD_SPEC, STATEFUL_SET_SPEC, owner_uids, uid_of

JOB_SPEC = {"template": {"spec": POD_SPEC | {"restartPolicy": "Never"}}}
NEW_TEMPLATE = {"template": {"metadata": {"annotations": {"edited": "yes"}}}}
READY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}


def size(quantity):
    return {"resources": {"requests": {"storage": quantity}}}


def revision_of(pod):
    return pod["metadata"]["labels"]["controller-revision-hash"]


async def bound_pvc(kube, *, expandable=True):
    """Bind the PVC `data` to a volume of 2Gi, and return the name of that volume."""
    driver = "contract.example.com"
    storage_class = await kube.create_cluster_scoped(STORAGE_CLASS, provisioner=driver, allowVolumeExpansion=expandable)
    volume = await kube.create_cluster_scoped(
        PERSISTENT_VOLUME,
        spec={
            "capacity": {"storage": "2Gi"},
            "accessModes": CLAIM_SPEC["accessModes"],
            "storageClassName": storage_class,
            "csi": {"driver": driver, "volumeHandle": storage_class},
        },
    )
    await kube.create(PVC, "data", spec=CLAIM_SPEC | {"storageClassName": storage_class, "volumeName": volume})
    attempts = count()
    while (await kube.get(PVC, "data"))["status"]["phase"] != "Bound":
        # After a conflict, the binder waits 15 seconds unless the PVC changes.
        await kube.patch(PVC, "data", metadata={"annotations": {"attempt": str(next(attempts))}})
        await kube.pause()
    return volume


async def stateful_set(kube, **spec):
    """Create the StatefulSet `db`, and return it once its controller has observed it."""
    await kube.create(STATEFUL_SET, "db", spec=merged(STATEFUL_SET_SPEC, {"podManagementPolicy": "Parallel"} | spec))
    return await observed(kube)


async def observed(kube):
    return await kube.until(
        STATEFUL_SET, "db", lambda found: at(found, "status", "observedGeneration") == found["metadata"]["generation"]
    )


async def replacement_of(kube, pod):
    return await kube.until(POD, pod["metadata"]["name"], lambda found: found and uid_of(found) != uid_of(pod))


class Volumes:
    async def test_pvc_is_protected_by_a_scheduled_pod_even_after_it_has_finished(self, kube):
        for name, node in (("used", {"nodeName": "absent"}), ("awaited", {})):
            await kube.create(PVC, name, spec=CLAIM_SPEC)
            volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]
            await kube.create(POD, name, spec=POD_SPEC | node | {"volumes": volumes})
        await kube.patch(POD, "used", "status", status={"phase": "Succeeded"})
        for name in ("used", "awaited"):
            await kube.delete(PVC, name)
        await kube.until_gone(PVC, "awaited")
        assert is_terminating(await kube.get(PVC, "used"))
        await kube.delete(POD, "used")
        await kube.until_gone(PVC, "used")

    async def test_retained_volume_is_released(self, kube):
        volume = await bound_pvc(kube)
        pvc = await kube.get(PVC, "data")
        await kube.delete(PVC, "data")
        released = await kube.until(PERSISTENT_VOLUME, volume, lambda found: found["status"]["phase"] == "Released")
        assert released["spec"]["claimRef"]["uid"] == uid_of(pvc)

    async def test_spec_of_a_pvc_is_immutable(self, kube):
        await bound_pvc(kube)
        changes = {"storageClassName": "b", "accessModes": ["ReadWriteMany"], "volumeName": "b", "volumeMode": "Block"}
        for field, value in changes.items():
            with pytest.raises(Invalid, match="immutable"):
                await kube.patch(PVC, "data", spec={field: value})

    async def test_unbound_pvc_does_not_grow(self, kube):
        await kube.create(PVC, "data", spec=CLAIM_SPEC)
        with pytest.raises(Invalid, match="immutable"):
            await kube.patch(PVC, "data", spec=size("3Gi"))

    async def test_pvc_grows_only_if_its_class_allows_it(self, kube):
        await bound_pvc(kube, expandable=False)
        await kube.patch(PVC, "data", spec=size("2048Mi"))
        with pytest.raises(Forbidden, match="must support resize"):
            await kube.patch(PVC, "data", spec=size("3Gi"))

    async def test_pending_expansion_can_be_reduced_but_not_withdrawn(self, kube):
        await bound_pvc(kube)
        assert (await kube.patch(PVC, "data", spec=size("4Gi")))["status"]["capacity"] == {"storage": "2Gi"}
        await kube.patch(PVC, "data", spec=size("3Gi"))
        for quantity in ("2Gi", "1Gi"):
            with pytest.raises(Invalid, match="can not be less than"):
                await kube.patch(PVC, "data", spec=size(quantity))


class Workloads:
    async def test_immutable_fields_of_a_stateful_set(self, kube):
        await kube.create(STATEFUL_SET, "db", spec=STATEFUL_SET_SPEC)
        changes = {
            "serviceName": "other",
            "podManagementPolicy": "Parallel",
            "selector": {"matchExpressions": [{"key": "app", "operator": "Exists"}]},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": CLAIM_SPEC | size("3Gi")}],
        }
        for field, value in changes.items():
            with pytest.raises(Invalid):
                await kube.apply(STATEFUL_SET, "db", dry_run=True, spec=merged(STATEFUL_SET_SPEC, {field: value}))
        assert (await kube.apply(STATEFUL_SET, "db", spec=STATEFUL_SET_SPEC))["metadata"]["generation"] == 1

    async def test_selector_must_match_the_template(self, kube):
        with pytest.raises(Invalid, match="does not match"):
            await stateful_set(kube, selector={"matchLabels": {"app": "other"}})

    async def test_on_delete_excludes_the_defaulted_rolling_update(self, kube):
        await kube.apply(STATEFUL_SET, "db", spec=STATEFUL_SET_SPEC)
        for write in (kube.patch, kube.apply):
            with pytest.raises(Invalid, match="rollingUpdate"):
                await write(STATEFUL_SET, "db", spec=STATEFUL_SET_SPEC | {"updateStrategy": {"type": "OnDelete"}})

    async def test_pods_and_pvcs_are_named_by_ordinal(self, kube):
        owner = await stateful_set(kube, replicas=2, ordinals={"start": 3})
        for name in ("db-3", "db-4"):
            pod = await kube.until(POD, name)
            pvc = await kube.get(PVC, f"data-{name}")
            assert {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}"}} in pod["spec"]["volumes"]
            assert (pod["spec"]["hostname"], pod["spec"]["subdomain"]) == (name, "db")
            assert pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] == name
            assert (owner_uids(pod), owner_uids(pvc)) == ({uid_of(owner)}, set())
            assert (pvc["metadata"]["labels"], pvc["spec"]["resources"]) == ({"app": "db"}, CLAIM_SPEC["resources"])
        assert await kube.get(POD, "db-0") is None

    async def test_ordered_pod_waits_for_its_predecessor(self, kube):
        await stateful_set(kube, replicas=2, podManagementPolicy="OrderedReady")
        await kube.until(STATEFUL_SET, "db", lambda found: found["status"]["replicas"] == 1)
        assert await kube.get(POD, "db-1") is None
        await kube.patch(POD, "db-0", "status", status=READY)
        await kube.until(POD, "db-1")

    async def test_on_delete_updates_only_a_deleted_pod_and_keeps_its_pvc(self, kube):
        before = await stateful_set(kube, replicas=2, updateStrategy={"type": "OnDelete"})
        kept, deleted = [await kube.until(POD, name) for name in ("db-0", "db-1")]
        pvc = await kube.get(PVC, "data-db-1")
        await kube.patch(STATEFUL_SET, "db", spec=NEW_TEMPLATE)
        status = (await observed(kube))["status"]
        assert revision_of(kept) == status["currentRevision"] == before["status"]["updateRevision"]
        assert uid_of(await kube.get(POD, "db-1")) == uid_of(deleted)
        await kube.delete(POD, "db-1")
        assert revision_of(await replacement_of(kube, deleted)) == status["updateRevision"] != revision_of(kept)
        assert uid_of(await kube.get(POD, "db-0")) == uid_of(kept)
        assert uid_of(await kube.get(PVC, "data-db-1")) == uid_of(pvc)

    async def test_rolling_update_stops_at_the_partition(self, kube):
        await stateful_set(
            kube, replicas=2, updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}
        )
        below, above = [await kube.until(POD, name) for name in ("db-0", "db-1")]
        for name in ("db-0", "db-1"):
            await kube.patch(POD, name, "status", status=READY)
        await kube.patch(STATEFUL_SET, "db", spec=NEW_TEMPLATE)
        assert revision_of(await replacement_of(kube, above)) != revision_of(above)
        await kube.delete(POD, "db-0")
        assert revision_of(await replacement_of(kube, below)) == revision_of(below)

    async def test_revision_stores_the_template_and_returns_with_it(self, kube):
        first = (await stateful_set(kube))["status"]["updateRevision"]
        await kube.patch(STATEFUL_SET, "db", spec=NEW_TEMPLATE)
        revision = await kube.get(CONTROLLER_REVISION, (await observed(kube))["status"]["updateRevision"])
        assert revision["data"]["spec"]["template"]["metadata"]["annotations"] == {"edited": "yes"}
        await kube.patch(STATEFUL_SET, "db", spec={"template": {"metadata": {"annotations": None}}})
        assert (await observed(kube))["status"]["updateRevision"] == first

    async def test_pvcs_are_retained_by_default(self, kube):
        await stateful_set(kube, replicas=2)
        await kube.until(POD, "db-1")
        await kube.patch(STATEFUL_SET, "db", spec={"replicas": 1})
        await kube.until_gone(POD, "db-1")
        await kube.delete(STATEFUL_SET, "db")
        await kube.until_gone(POD, "db-0")
        await kube.await_garbage_collection()
        for name in ("data-db-0", "data-db-1"):
            assert not is_terminating(await kube.get(PVC, name))

    async def test_retention_policy_deletes_pvcs(self, kube):
        policy = {"whenScaled": "Delete", "whenDeleted": "Delete"}
        owner = await stateful_set(kube, replicas=2, persistentVolumeClaimRetentionPolicy=policy)
        for name in ("data-db-0", "data-db-1"):
            await kube.until(PVC, name, lambda found: found and owner_uids(found) == {uid_of(owner)})
        await kube.patch(STATEFUL_SET, "db", spec={"replicas": 1})
        await kube.until_gone(PVC, "data-db-1")
        assert not is_terminating(await kube.get(PVC, "data-db-0"))
        await kube.delete(STATEFUL_SET, "db")
        await kube.until_gone(PVC, "data-db-0")

    async def test_recreated_stateful_set_adopts_the_orphaned_pods(self, kube):
        await stateful_set(kube, replicas=1)
        pod = await kube.until(POD, "db-0")
        await kube.await_garbage_collection()
        await kube.delete(STATEFUL_SET, "db", propagation="Orphan")
        await kube.until_gone(STATEFUL_SET, "db")
        successor = await stateful_set(kube, replicas=1)
        adopted = await kube.until(POD, "db-0", lambda found: owner_uids(found) == {uid_of(successor)})
        assert (uid_of(adopted), revision_of(adopted)) == (uid_of(pod), successor["status"]["updateRevision"])

    async def test_immutable_fields_of_a_job(self, kube):
        await kube.apply(JOB, "x", spec=JOB_SPEC)
        rule = {"action": "FailJob", "onExitCodes": {"operator": "In", "values": [1]}}
        changes = {
            "template": {"spec": {"containers": [{"name": "main", "image": "example.invalid/main:2"}]}},
            "podFailurePolicy": {"rules": [rule]},
            "completions": 2,
        }
        for field, value in changes.items():
            with pytest.raises(Invalid, match=f"spec.{field}"):
                await kube.patch(JOB, "x", spec={field: value})
        applied = await kube.apply(JOB, "x", spec=JOB_SPEC | {"activeDeadlineSeconds": 600})
        assert applied["metadata"]["generation"] == 2
