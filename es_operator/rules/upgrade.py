"""Which version the nodes' pods are made with, and what has to come before another one."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec import Struct

from common.control.plan import Plan, Reason
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.distribution import DISTRIBUTIONS
from es_operator.observation import Observation, Workload
from es_operator.rules.before_upgrade import CHECKS, First, Obstacle
from es_operator.rules.heal import hangs
from es_operator.rules.outcome import step
from es_operator.versions import Version, objection, version_of

REFUSED, NO_WAY_BACK = "UpgradeRefused", "DowngradeRefused"
LOOK = 30.0  # seconds; a look before an upgrade asks every node for its settings


class Release(Struct, frozen=True, kw_only=True):
    """What the templates of the nodes' pods are to say now."""

    version: Version
    image: str
    held: Reason | None = None
    """Why it is not what is asked for, or not yet."""
    first: First | None = None
    """What comes before, when nothing else is to be done."""


def release(seen: Observation) -> Release:
    """The version that is asked for, or the present one while that may not be had (yet).

    Until a node has started on a version, the edit that asked for it can be taken back, or made another one. Whatever
    is held back here, healing and resizing go on.
    """
    wanted = seen.version
    assert wanted is not None  # noqa: S101 - version_known came first
    asked = Release(version=wanted, image=image_of(seen.hub, wanted))
    newest = max((v for v in (seen.started_on, *_about_to_start(seen)) if v is not None), default=None)
    if newest is None or wanted == newest:
        return asked
    if wanted < newest:
        return _held(seen, newest, Reason(NO_WAY_BACK, _no_way_back(seen, newest)))
    # also where nobody knows of a cluster: a node writes its version into its volume before it joins one
    why_not = objection(min((*seen.runs, newest)), wanted)
    if why_not:
        return _held(seen, newest, Reason(REFUSED, f"spec.version: {why_not}"))
    if not seen.cluster_uuid or _under_way(seen, wanted) or wanted[:2] == newest[:2]:
        return asked  # another patch release at once: it may be what heals the cluster
    found = next((o for check in CHECKS if (o := check(seen, wanted)) is not None), None)
    return asked if found is None else _held(seen, newest, *_told(found, wanted))


def _about_to_start(seen: Observation) -> Iterator[Version | None]:
    """Of pods that are there: no edit reaches them any more, unless they turn out not to start at all.

    During the first start a terminating pod counts too, because its successor may be created before an edit is applied.
    """
    pods = (p for p in seen.pods if not p.leaving or seen.started_on is None)
    return (seen.made_for(p) for p in pods if not (p.started or p.trouble or hangs(seen, p)))


def image_of(hub: ElasticsearchClusterSpec, version: Version) -> str:
    """The image that is asked for, or upstream's."""
    return hub.image or f"{DISTRIBUTIONS[hub.distribution].repository}:{version}"


def of_deployment(seen: Observation, live: Workload | None, now: Release) -> Release:
    """Nodes without data or a vote, which a Deployment restarts by itself, wait until all data nodes are done.

    Also while nobody says how far those are. A cluster that never formed has nothing to wait for.
    """
    if live is None or live.version is None or not seen.cluster_uuid:
        return now
    holders = [version_of(n.version) for n in seen.cluster.nodes if n.data] if seen.cluster else []
    behind = not holders or any(v is not None and v < now.version for v in holders)
    return Release(version=live.version, image=live.image) if behind and live.version < now.version else now


def prepare(seen: Observation) -> Plan | None:
    """Do what comes before the new version."""
    now = release(seen)
    return None if now.first is None or now.held is None else step(now.first, why=now.held.message, look_again=LOOK)


def _under_way(seen: Observation, wanted: Version) -> bool:
    """The templates say it already: what was checked before is not checked again at every restart."""
    return any(w.version == wanted for w in seen.workloads if w.kind == "StatefulSet")


def image_that_ran(seen: Observation, version: Version) -> str:
    """The image by which nodes run a version, from their templates or from what was written down."""
    made = next((w.image for w in seen.workloads if w.version == version and w.image), "")
    record = seen.surviving_record
    noted = record.image if record is not None and record.version == version else ""
    return made or noted or f"{DISTRIBUTIONS[seen.hub.distribution].repository}:{version}"


def _held(seen: Observation, version: Version, why: Reason, first: First | None = None) -> Release:
    """The newest version that a node has started on stays."""
    return Release(version=version, image=image_that_ran(seen, version), held=why, first=first)


def _told(found: Obstacle, wanted: Version) -> tuple[Reason, First | None]:
    return Reason(found.code, f"before {wanted} comes, {found.message}"), found.first


def _no_way_back(seen: Observation, newest: Version) -> str:
    ahead = [n.name for n in seen.cluster.nodes if n.version == str(newest)] if seen.cluster else []
    who = f"{ahead[0]} has" if len(ahead) == 1 else "nodes have"
    return (
        f"spec.version: {who} started on {newest}, whose data no older version reads. No further node follows; set the "
        f"version to {newest} to go on, or restore a snapshot from before into a new cluster of {seen.version}"
    )
