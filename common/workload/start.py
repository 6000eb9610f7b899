"""The timed start of a cluster, as its annotations record it. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated

import msgspec
from msgspec import Meta, Struct

from common.keys import core_keys
from common.workload.manifests import decode_or, decode_or_none

Seconds = Annotated[int, Meta(ge=0, lt=2**31)]


class StartDetails(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """What a start consisted of."""

    layout: str = ""
    """The members and their storage. The timing says nothing about another layout."""
    restore_seconds: Seconds = 0
    """The part of the start in which data was restored."""

    def encode(self) -> str:
        """Return the value of the annotation."""
        return msgspec.json.encode(self).decode()


class Start(StartDetails, frozen=True, kw_only=True):
    """How long a new cluster, or the copy of a rehearsal, took to become available."""

    seconds: int


def start_details(annotations: Mapping[str, str]) -> StartDetails:
    """Return the details of a cluster's start. They are empty if they are missing or invalid."""
    return decode_or(annotations.get(core_keys.START_DETAILS, ""), StartDetails())


def recorded_start(annotations: Mapping[str, str]) -> Start | None:
    """Return the start of a cluster, or None if it was not timed."""
    seconds: int | None = decode_or_none(annotations.get(core_keys.START_SECONDS, ""), Seconds)
    return None if seconds is None else Start(seconds=seconds, **msgspec.structs.asdict(start_details(annotations)))
