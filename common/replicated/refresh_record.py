"""The progress of a clone's refresh. It is in the state, so it outlives the operator and the resource. Pure."""

from typing import Literal

import msgspec
from msgspec import Struct

from common.replicated.observation import ClusterObservation, RecordState
from common.workload.manifests import decode_or_none

KEY = "TRIAD_REFRESH"


class RefreshRecord(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One attempt."""

    id: str
    phase: Literal["stage", "discard", "swap", "start"]
    pvc: str
    """The UID of the first member's PVC, which gets the new data."""
    origin: str = ""
    """That of the new data, once it is on the volume."""


def recorded(observed: ClusterObservation) -> RefreshRecord | None:
    """Return the attempt that is under way."""
    return decode_or_none(observed.state.get(KEY, ""), RefreshRecord)


def is_replacing(observed: ClusterObservation) -> bool:
    """Whether the members must stay stopped, because their volumes may have different data."""
    record = recorded(observed)
    return record is not None and record.phase == "swap"


def encode(record: RefreshRecord | None) -> str | None:
    """Return the value of the key."""
    return None if record is None else msgspec.json.encode(record).decode()


def store(observed: ClusterObservation, record: RefreshRecord | None) -> RecordState:
    """Return the call that stores or removes the record."""
    return RecordState({KEY: encode(record)}, observed.state_version)
