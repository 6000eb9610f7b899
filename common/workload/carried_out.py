"""The requests that a cluster's history has carried out, apart from the one in its ancestry. Pure."""

import msgspec
from msgspec import Struct

from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.workload.manifests import decode_or_none

ANNOTATION = core_keys.CARRIED_OUT
DIGEST_LENGTH = 12
"""How much of a restore's identity is recorded. The records must fit in the result of a search."""


class CarriedOut(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The value of the annotation."""

    uid: str
    request: str | None = None
    """The digest of the source in the first `restoreFrom` that was observed, or empty if that had none.

    Only a restored cluster whose ancestry has no request needs it.
    """
    restores: tuple[str, ...] = ()
    """The restore resources that have run, on this cluster or on an earlier one."""
    inherited: tuple[str, ...] = ()
    """Those that the backups of an earlier cluster record."""

    @classmethod
    def of(cls, cluster: ObjectMeta) -> CarriedOut:
        """Return the record of a cluster, ignoring one that was copied from another resource."""
        record = decode_or_none(cluster.annotations[ANNOTATION], cls) if ANNOTATION in cluster.annotations else None
        return record if record is not None and record.uid == cluster.uid else cls(uid=cluster.uid)

    def encode(self) -> str:
        """Return the value to store."""
        return msgspec.json.encode(self).decode()
