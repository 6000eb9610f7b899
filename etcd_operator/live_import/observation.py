"""The progress of a live import, and what is observed of its source cluster.

The progress is stored in the members ConfigMap, and copied to an annotation of the resource before it is acted on, so
that either may be lost.
"""

from __future__ import annotations

from typing import Literal

import msgspec
from msgspec import Struct

from common.sdk import ObjectMeta
from common.sdk.resources import etcd_keys
from common.sdk.workload import decode_or
from etcd_operator.tls.observation import Credentials

IMPORT_ANNOTATION = etcd_keys.IMPORT

ImportStage = Literal["Checking", "Joining", "Promoting", "Removing", "Completed", "Aborting", "Aborted", "Unknown"]
"""Promoting and Removing make up the cutover. Unknown means that the volumes outlived every record of an import, so the
member list has to show whether one is in progress.
"""


class ImportState(Struct, frozen=True, kw_only=True, omit_defaults=True, rename="camel"):
    """The persisted progress of a live import."""

    stage: ImportStage
    cluster_id: int = 0
    revision: int = 0
    """A revision that the source has reached. A lower one means that it was recreated."""
    snapshot_key: str = ""
    tokens: str = ""
    sources: tuple[str, ...] = ()
    """The peer URLs of the source's members up to the first removal. One that adds itself again keeps its URL."""
    departures: int = 0
    last_departure: float = 0.0
    """How often one of the new members has left the member list, and the Unix time of the last departure."""
    success_threshold: int = 1
    """Of the members' readiness probe. It outlasts the import, because a change would restart them."""

    @property
    def active(self) -> bool:
        """Whether the import decides what happens, instead of the rules for a cluster that is the operator's own."""
        return self.stage not in ("Completed", "Unknown")


def decode_import_state(text: str) -> ImportState | None:
    """Decode the stored progress, which is Unknown if it is damaged."""
    return decode_or(text, ImportState(stage="Unknown")) if text else None


def encode_import_state(state: ImportState) -> str:
    """Encode the progress for the ConfigMap and the annotation."""
    return msgspec.json.encode(state).decode()


def annotation_prefix(meta: ObjectMeta) -> str:
    """Return how the annotation begins, so that it says nothing about another cluster whose manifest was copied."""
    return f"{meta.namespace}/{meta.name} "


def annotated_import_state(meta: ObjectMeta) -> ImportState | None:
    """Return the copy of the progress that a resource carries."""
    text = meta.annotations.get(IMPORT_ANNOTATION, "")
    prefix = annotation_prefix(meta)
    return decode_import_state(text.removeprefix(prefix)) if text.startswith(prefix) else None


class SourceAddress(Struct, frozen=True):
    """How the operator connects to a member of the source."""

    host: str
    port: int
    credentials: Credentials | None = None


class SourceObservation(Struct, frozen=True, kw_only=True):
    """What an import needs to know besides the member list, which includes the source's members."""

    addresses: dict[int, SourceAddress] = {}
    """By member ID, for those that respond."""
    problem: str = ""
    """Why the source's endpoints gave no member list."""
    tokens: str = ""
    """The source's kind of auth token, jwt or simple, or empty without authentication. Queried only at the start."""
    managed_by: str = ""
    """Another cluster resource that manages or imports the source, as namespace/name."""
    conflicts: tuple[str, ...] = ()
    """Messages about existing objects that clash with those of this cluster."""
    missing_secrets: tuple[str, ...] = ()
    tls_keys: tuple[str, ...] = ()
    """The keys in use of the Secret that `clientSecret` names."""
    unreached: tuple[int, ...] = ()
    """The source members that the learner is not known to have reached on their peer URLs."""
    not_reached_by: tuple[int, ...] = ()
    """The source members that are not known to have reached the learner."""
