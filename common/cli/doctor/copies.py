"""Finds the data that deleted copies have left."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

import msgspec

from common.cli.backup.copy_removal import is_made_for_copy
from common.cli.doctor.findings import Finding, join_first
from common.cli.doctor.storage import STORAGE
from common.cli.doctor.survey import Namespace
from common.kube.objects import ObjectMeta
from common.kube.resource import PVC
from common.workload.copies import original_of
from common.workload.names import INSTANCE_LABEL, MANAGED_BY_LABEL


def check_leftovers(namespace: Namespace) -> Iterator[Finding]:
    """Report the PVCs that were made for a copy that does not exist. Raises Unreadable."""
    existing = {(cluster.application.operator_name, cluster.name) for cluster in namespace.clusters}
    left: dict[tuple[str, str], list[str]] = defaultdict(list)
    for claim in namespace.owned(PVC):
        meta = msgspec.convert(claim["metadata"], ObjectMeta)
        name = meta.labels.get(INSTANCE_LABEL, "")
        if (
            is_made_for_copy(meta)
            and not meta.deletion_timestamp
            and (meta.labels[MANAGED_BY_LABEL], name) not in existing
        ):
            left[name, original_of(meta)].append(meta.name)
    for (name, original), claims in left.items():
        yield STORAGE.warning(
            f"PVC {join_first(claims)}: made for the copy {name} of {original}, which does not exist",
            f"Unless its restore is still running, run `triad delete-copy -n {namespace.name} {name}`.",
        )
