"""CRD installation at operator startup.

CRDs are shared by the whole cluster, so those of another project or a newer operator are never modified.
"""

from __future__ import annotations

import asyncio
import logging
import os
from collections.abc import Collection, Sequence
from contextlib import suppress

import msgspec

from common.json_types import JsonMapping
from common.kube.client import Client
from common.kube.codec import Bookmark
from common.kube.compare import differs, with_applied_hash
from common.kube.errors import Forbidden, Gone
from common.kube.objects import ObjectCondition, RawObject
from common.kube.resource import CRD, Resource
from common.resources.compatibility import breaking_changes
from common.resources.crd import MANAGED_BY, MANAGED_BY_TRIAD, REVISION

log = logging.getLogger(__name__)

ESTABLISH_SECONDS = 60.0  # normally takes under a second; this allows for an overloaded API server
INSTALL_VARIABLE = "TRIAD_INSTALL_CRDS"

Crd = JsonMapping


class RegistrationError(Exception):
    """The CRDs cannot be installed or served."""


class CrdStatus(msgspec.Struct, frozen=True):
    """The status of a CRD."""

    conditions: tuple[ObjectCondition, ...] | None = ()


class LiveCrd(RawObject, kw_only=True):
    """A CRD as read from the API server."""

    status: CrdStatus = CrdStatus()

    @property
    def established(self) -> bool:
        """Whether the API server serves the CRD. Raises RegistrationError if its names conflict with another CRD."""
        conditions = {c.type: c for c in self.status.conditions or ()}
        names = conditions.get("NamesAccepted")
        if names is not None and names.status == "False":
            raise RegistrationError(f"CRD {self.metadata.name}: {names.message}")
        served = conditions.get("Established")
        return served is not None and served.status == "True"


def installs_crds() -> bool:
    """Return False if the user installs the CRDs separately. Raises RegistrationError for an invalid setting."""
    install = os.environ.get(INSTALL_VARIABLE) or "true"
    if install not in ("true", "false"):
        raise RegistrationError(f"{INSTALL_VARIABLE} is {install!r}. Set it to true or false")
    return install == "true"


async def register(client: Client, crds: Sequence[Crd], field_manager: str, optional: Collection[str] = ()) -> None:
    """Install or update the CRDs, and wait until they are established. Those named in `optional` may be missing."""
    if not installs_crds():
        await _check_installed(client, [crd for crd in crds if crd["metadata"]["name"] not in optional])
        return
    pending: set[str] = set()
    try:
        async with asyncio.timeout(ESTABLISH_SECONDS):
            names = await asyncio.gather(*(_ensure_crd(client, crd, field_manager) for crd in crds))
            pending |= {name for name in names if name is not None}
            await _wait_established(client, pending)
    except TimeoutError:
        which = ", ".join(sorted(pending)) or "none could be applied"
        raise RegistrationError(f"CRDs not established within {ESTABLISH_SECONDS:.0f} s: {which}") from None


async def _check_installed(client: Client, crds: Sequence[Crd]) -> None:
    """Check through API discovery, which needs no permission on CRDs."""
    missing = [crd["metadata"]["name"] for crd in crds if not await client.serves(_stored_version(crd))]
    if missing:
        raise RegistrationError(
            f"These CRDs are not installed: {', '.join(missing)}. Pipe the output of this operator's `crds` command "
            "into `kubectl create -f -`, which leaves existing CRDs unchanged, or let the operator install them "
            f"(Helm value crds.install=true, or {INSTALL_VARIABLE}=true)"
        )


def _stored_version(crd: Crd) -> Resource:
    spec = crd["spec"]
    version = next(version["name"] for version in spec["versions"] if version["storage"])
    return Resource(spec["group"], version, spec["names"]["kind"], spec["names"]["plural"])


async def _ensure_crd(client: Client, crd: Crd, field_manager: str) -> str | None:
    """Apply one CRD if it is ours to manage. Return its name if it is not established yet."""
    name: str = crd["metadata"]["name"]
    try:
        raw = await client.get(CRD, None, name)
    except Forbidden:
        log.warning("No permission to read CRD; assuming that it is installed", extra={"crd": name})
        return None
    live = None if raw is None else msgspec.json.decode(raw, type=LiveCrd)
    if raw is not None and (why := skip_reason(msgspec.json.decode(raw), crd)):
        log.info("Skipping CRD update", extra={"crd": name, "why": why})
        return None
    if live is not None and live.metadata.deletion_timestamp is not None:
        # The next start recreates it.
        raise RegistrationError(f"CRD {name} is being deleted. Restart the operator when it is gone")
    desired = with_applied_hash(crd)
    if live is None or differs(desired, live):
        try:
            live = msgspec.json.decode(await client.apply(desired, field_manager), type=LiveCrd)
        except Forbidden:
            if live is None:
                raise
            log.warning("No permission to update CRD; using the installed version", extra={"crd": name})
        else:
            log.info("CRD applied", extra={"crd": name})
    return None if live.established else name


def skip_reason(live: Crd, desired: Crd) -> str | None:
    """Return why the installed CRD must not be replaced, or None if it may be.

    At equal revisions, a CRD that accepts more than ours counts as newer, in case a revision bump was forgotten.
    """
    metadata = live["metadata"]
    if metadata.get("labels", {}).get(MANAGED_BY) != MANAGED_BY_TRIAD:
        return f"it is managed by another tool (no label {MANAGED_BY}={MANAGED_BY_TRIAD})"
    installed, ours = (_revision(crd) for crd in (live, desired))
    if installed > ours:
        return f"a newer operator installed it (revision {installed}; this operator has {ours})"
    if installed == ours and (changes := breaking_changes(live, desired)):
        return "the update would be a breaking change: " + "; ".join(changes[:3])
    return None


def _revision(crd: Crd) -> int:
    written = crd["metadata"].get("annotations", {}).get(REVISION, "")
    return int(written) if written.isdecimal() else 0


async def _wait_established(client: Client, names: set[str]) -> None:
    while names:
        crds, version = await client.list_(CRD, None, LiveCrd, f"{MANAGED_BY}={MANAGED_BY_TRIAD}")
        names -= {crd.metadata.name for crd in crds if crd.metadata.name in names and crd.established}
        if names:
            await _watch(client, names, version)


async def _watch(client: Client, names: set[str], version: str) -> None:
    """Remove CRDs from `names` as they become established, until none is left or the watch ends."""
    with suppress(Gone):
        async for event in client.watch(CRD, None, LiveCrd, version, f"{MANAGED_BY}={MANAGED_BY_TRIAD}"):
            if isinstance(event, Bookmark) or event.object.metadata.name not in names:
                continue
            if event.type == "DELETED":
                raise RegistrationError(f"CRD {event.object.metadata.name} was deleted before it was established")
            if event.object.established:
                names.discard(event.object.metadata.name)
            if not names:
                return
