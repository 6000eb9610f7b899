"""The fields of a standby cluster."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.sdk import Destination, doc


class Standby(Struct, rename="camel", frozen=True, kw_only=True):
    """Makes a new cluster follow the continuous backup of another. etcd does not run until it is promoted."""

    destination: Annotated[Destination, doc("Location of the primary's continuous backup, with its prefix.")]
    promote: Annotated[bool, doc("Stop following and start etcd. This cannot be undone.")] = False
    notify_primary: Annotated[
        bool,
        doc("Record the promotion in the primary's backup, so that the primary raises an alert. Defaults to true."),
    ] = True


class StandbyStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The data that a majority of a standby's members has."""

    timeline: Annotated[str, doc("Timeline of the primary's continuous backup.")] = ""
    revision: Annotated[int, doc("Last revision of the primary.")] = 0
    time: Annotated[str, doc("Time when the primary's backup recorded that revision (RFC 3339).")] = ""
    lag_seconds: Annotated[int | None, doc("Seconds since the members last had everything in the backup.")] = None
