"""CRDs into the API server when an operator starts: nothing else has to be installed.

It goes carefully, since a CRD is shared by everybody: one that is somebody else's, or a newer operator's, is left as it
is. A CRD that is as it should be costs one read.
"""

from __future__ import annotations

import asyncio
import logging
import os
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from common.kube.client import Client
from common.kube.codec import Bookmark
from common.kube.compare import differs, with_applied_hash
from common.kube.errors import Forbidden, Gone
from common.kube.objects import RawObject
from common.kube.resource import CRD, Resource
from common.resources.compatibility import breaking_changes
from common.resources.crd import MANAGED_BY, MANAGED_BY_TRIAD, REVISION

log = logging.getLogger(__name__)

ESTABLISH_SECONDS = 60.0  # an API server needs well under one; this bounds a start on one that is overloaded
INSTALL_VARIABLE = "TRIAD_INSTALL_CRDS"

Crd = Mapping[str, Any]


class RegistrationError(Exception):
    """The types cannot be served; the message says which and why."""


class CrdCondition(msgspec.Struct, frozen=True):
    """A condition of a CRD."""

    type: str
    status: str
    message: str = ""


class CrdStatus(msgspec.Struct, frozen=True):
    """How far the API server is with a CRD."""

    conditions: tuple[CrdCondition, ...] | None = ()


class LiveCrd(RawObject, kw_only=True):
    """A CRD as it is."""

    status: CrdStatus = CrdStatus()

    @property
    def established(self) -> bool:
        """True when the API server serves it.

        Raises RegistrationError when its names are taken: then it never will.
        """
        conditions = {c.type: c for c in self.status.conditions or ()}
        names = conditions.get("NamesAccepted")
        if names is not None and names.status == "False":
            raise RegistrationError(f"CRD {self.metadata.name}: {names.message}")
        served = conditions.get("Established")
        return served is not None and served.status == "True"


async def register(client: Client, crds: Sequence[Crd], field_manager: str) -> None:
    """Make the CRDs so, and return when the API server serves all of them.

    With TRIAD_INSTALL_CRDS=false they are only checked. Raises RegistrationError or an ApiError.
    """
    install = os.environ.get(INSTALL_VARIABLE) or "true"
    if install not in ("true", "false"):
        raise RegistrationError(f"{INSTALL_VARIABLE} is {install!r}. Set it to true or false")
    if install == "false":
        await _check_installed(client, crds)
        return
    waited_for: set[str] = set()
    try:
        async with asyncio.timeout(ESTABLISH_SECONDS):
            names = await asyncio.gather(*(_ensure_crd(client, crd, field_manager) for crd in crds))
            waited_for |= {name for name in names if name is not None}
            await _wait_established(client, waited_for)
    except TimeoutError:
        which = ", ".join(sorted(waited_for)) or "none was even applied"
        raise RegistrationError(f"CRDs not established within {ESTABLISH_SECONDS:.0f} s: {which}") from None


async def _check_installed(client: Client, crds: Sequence[Crd]) -> None:
    """Check through API discovery, which needs no permission on CRDs."""
    missing = [crd["metadata"]["name"] for crd in crds if not await client.serves(_stored_version(crd))]
    if missing:
        raise RegistrationError(
            f"These CRDs are not installed: {', '.join(missing)}. Pipe the output of this operator's `crds` command "
            "into `kubectl apply --server-side -f -`, or let the operator install them "
            f"(Helm value crds.install=true, or {INSTALL_VARIABLE}=true)"
        )


def _stored_version(crd: Crd) -> Resource:
    spec = crd["spec"]
    version = next(version["name"] for version in spec["versions"] if version["storage"])
    return Resource(spec["group"], version, spec["names"]["kind"], spec["names"]["plural"])


async def _ensure_crd(client: Client, crd: Crd, field_manager: str) -> str | None:
    """Apply one CRD where that is ours to do. Its name, where it has to be waited for."""
    name: str = crd["metadata"]["name"]
    try:
        raw = await client.get(CRD, None, name)
    except Forbidden:
        log.warning("CRD is not ours to read, taken as installed", extra={"crd": name})
        return None
    live = None if raw is None else msgspec.json.decode(raw, type=LiveCrd)
    if raw is not None and (why := skip_reason(msgspec.json.decode(raw), crd)):
        log.info("CRD left as it is", extra={"crd": name, "why": why})
        return None
    if live is not None and live.metadata.deletion_timestamp is not None:
        # It and all its resources are about to go. The next start makes it anew.
        raise RegistrationError(f"CRD {name}: somebody deletes it, and that has not ended")
    desired = with_applied_hash(crd)
    if live is None or differs(desired, live):
        try:
            live = msgspec.json.decode(await client.apply(desired, field_manager), type=LiveCrd)
        except Forbidden:
            if live is None:
                raise
            log.warning("CRD is not ours to change, left as it is", extra={"crd": name})
        else:
            log.info("CRD applied", extra={"crd": name})
    return None if live.established else name


def skip_reason(live: Crd, desired: Crd) -> str | None:
    """Why the live CRD must not be replaced by ours; None where it may.

    An annotation can be forgotten when a schema grows. So a CRD of the same revision that knows more than ours is a
    newer one too; only a higher revision may take something away.
    """
    metadata = live["metadata"]
    if metadata.get("labels", {}).get(MANAGED_BY) != MANAGED_BY_TRIAD:
        return f"it has no label {MANAGED_BY}={MANAGED_BY_TRIAD}, so it is somebody else's"
    existing, here = (_revision(crd) for crd in (live, desired))
    if existing > here:
        return f"a newer operator made it: its revision is {existing}, ours {here}"
    if existing == here and (changes := breaking_changes(live, desired)):
        return "it takes what ours does not: " + "; ".join(changes[:3])
    return None


def _revision(crd: Crd) -> int:
    written = crd["metadata"].get("annotations", {}).get(REVISION, "")
    return int(written) if written.isdecimal() else 0


async def _wait_established(client: Client, names: set[str]) -> None:
    """Until all are established: told by a watch."""
    while names:
        crds, version = await client.list_(CRD, None, LiveCrd, f"{MANAGED_BY}={MANAGED_BY_TRIAD}")
        names -= {crd.metadata.name for crd in crds if crd.metadata.name in names and crd.established}
        if names:
            await _watch(client, names, version)


async def _watch(client: Client, names: set[str], version: str) -> None:
    """Take those that become established out of `names`; returns when none is left or the watch ended."""
    try:
        async for event in client.watch(CRD, None, LiveCrd, version, f"{MANAGED_BY}={MANAGED_BY_TRIAD}"):
            if isinstance(event, Bookmark) or event.object.metadata.name not in names:
                continue
            if event.type == "DELETED":
                raise RegistrationError(f"CRD {event.object.metadata.name}: deleted while it was waited for")
            if event.object.established:
                names.discard(event.object.metadata.name)
            if not names:
                return
    except Gone:
        return
