"""Where a cluster's data came from. The record and every PVC have a copy, so that it outlives the resource."""

from __future__ import annotations

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.recovery import Ancestry, Branch
from common.sdk.resources import etcd_keys
from common.sdk.workload import decode_or
from etcd_operator.stream.report import Promotion

HISTORY_ANNOTATION = etcd_keys.HISTORY


class PromotionNotice(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A promotion that the former primary's backup does not have yet."""

    id: str
    """Names the Job."""
    branch: Branch | None = None
    primary: str = ""
    """The former primary's cluster ID, in hexadecimal."""
    promotion: Promotion | None = None
    """The record for a primary whose operator predates the lineage."""


class DataHistory(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """What the Jobs need to place a cluster in its lineage. It is empty until the first restore or promotion."""

    serial: int = 0
    """Increases with each change. The copy with the highest one is current."""
    ancestry: Ancestry | None = None
    incoming: Ancestry | None = None
    """Replaces `ancestry` once the restored members have a quorum."""
    replaced_cluster: int = 0
    """The cluster ID before that restore. A quorum that reports it has not been restored."""
    former_owners: tuple[str, ...] = ()
    """`<resource UID>/<cluster ID>` before each restore."""
    notice: PromotionNotice | None = None

    def served_by(self, cluster_id: int) -> DataHistory:
        """Return the history once a quorum has reported this cluster ID."""
        if self.incoming is None:
            return self
        ancestry = self.ancestry if cluster_id == self.replaced_cluster else self.incoming
        return replace(self, serial=self.serial + 1, ancestry=ancestry, incoming=None, replaced_cluster=0)


def encode_history(history: DataHistory) -> str:
    """Return the value of the annotation."""
    return msgspec.json.encode(history).decode()


def decode_history(text: str) -> DataHistory:
    """Decode the annotation. A missing or invalid one yields an empty history."""
    return decode_or(text, DataHistory()) if text else DataHistory()
