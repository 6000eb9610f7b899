"""Records the requests that a cluster has carried out, so that none is repeated after a loss. Pure.

The cluster's snapshot Jobs store them with its ancestry, and the search of the next cluster brings them back.
"""

from msgspec.structs import replace

from common.control.plan import Plan
from common.features.backups.lineage.model import Ancestry
from common.features.backups.recovery.search import BackupSearch, Origin
from common.features.backups.recovery.unused_request import first_request
from common.kube.objects import ObjectMeta
from common.workload.carried_out import ANNOTATION, CarriedOut

MAX_RESTORES = 32


def record_carried_out(search: BackupSearch, origin: Origin) -> Plan:
    """Return the plan that brings the annotation up to date."""
    before = CarriedOut.of(search.meta)
    branches = (branch for found in filter(None, search.inventories.values()) for branch in found.branches)
    earlier = (one for branch in branches if branch.owner.uid != search.meta.uid for one in branch.ancestry.restores)
    inherited = tuple(sorted({*before.inherited, *earlier}))
    after = replace(
        before,
        request=first_request(search, origin),
        # Those that still exist come first, because they may be in Git.
        restores=tuple(dict.fromkeys((*search.restores, *before.restores, *inherited)))[:MAX_RESTORES],
        inherited=inherited,
    )
    return Plan() if after == before else Plan(annotations={ANNOTATION: after.encode()})


def with_carried_out(ancestry: Ancestry | None, cluster: ObjectMeta) -> Ancestry | None:
    """Return the ancestry for a cluster's backups to record."""
    record = CarriedOut.of(cluster)
    if not (record.request or record.restores):
        return ancestry
    ancestry = ancestry or Ancestry()
    return replace(ancestry, request=ancestry.request or record.request or "", restores=tuple(sorted(record.restores)))
