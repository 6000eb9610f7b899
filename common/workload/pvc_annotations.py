"""Stores records on PVCs, which outlive the resource and its state."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.kube.client import Client
from common.kube.objects import PersistentVolumeClaim
from common.kube.resource import PVC
from common.kube.store import Store


async def annotate_pvc(
    client: Client,
    store: Store[PersistentVolumeClaim],
    namespace: str,
    pvc: str,
    uid: str,
    annotations: Mapping[str, str | None],
) -> None:
    """Annotate the PVC with this UID, and cache the response for the next reconcile. None removes an annotation."""
    patch = {"metadata": {"uid": uid, "annotations": annotations}}
    store.put(msgspec.json.decode(await client.merge_patch(PVC, namespace, pvc, patch), type=PersistentVolumeClaim))
