"""Pods that prometheus-operator made run on as they are, until somebody wants them otherwise."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct

from common.control.plan import Plan, Reason, Refused, Step
from prom_operator.calls import DropKeys, KeepPods
from prom_operator.rules.recreate import next_made_anew
from prom_operator.rules.references import AT_ONCE
from prom_operator.rules.roll import Manifest
from prom_operator.servers.digest import DIGEST_LENGTH, template_digest
from prom_operator.servers.inherited import Inherited
from prom_operator.servers.report import KEPT
from prom_operator.servers.seen import ServersSeen, ShardSeen

OUTDATED = "-"


def refuse_outdated_fallback(seen: ServersSeen) -> None:
    """Raise Refused if prometheus-operator has applied a spec since we last did.

    Our last accepted spec is then older than what runs, and could shorten the retention or remove shards.
    """
    adopted = (shard.inherited for shard in seen.shards if shard.inherited is not None)
    if seen.edit_rejected and any(len(one.right_for) != DIGEST_LENGTH for one in adopted):
        raise Refused("OutdatedSpec", "The last accepted spec is older than the one that prometheus-operator applied")


def look_at_inherited(seen: ServersSeen) -> Plan | None:
    """Note whether prometheus-operator had carried out the resource as it is, before its status is written over.

    Its pods cannot be compared with ours: what differs may be an edit that it never saw, or just its way to write them.
    An edit that was made while no operator ran would be forgotten for ever, or each pod restarted for nothing.
    """
    new = [shard for shard in seen.shards if shard.inherited is not None and not shard.inherited.right_for]
    if not new:
        return None
    right_for = str(seen.meta.generation) if seen.carried_out else OUTDATED
    why = "note whether the pods of prometheus-operator are as the resource says"
    steps = (
        Step(KeepPods(s.name, s.uid, s.resource_version, s.inherited.note(right_for)), why, quiet=True)
        for s in new
        if s.inherited is not None
    )
    return Plan(steps=tuple(steps), conditions=seen.reported, look_again=AT_ONCE, provisional=True)


class Inheritance(Struct, frozen=True):
    """The StatefulSets whose pod template is prometheus-operator's, by what becomes of them."""

    kept: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    steps: tuple[Step, ...] = ()
    """For those that are kept."""

    @property
    def reasons(self) -> tuple[Reason, ...]:
        """Until when they are kept."""
        until = "until an edit changes pods; then they restart, one at a time"
        said = f"{', '.join(self.kept)}: the pods stay as prometheus-operator made them, {until}"
        return (Reason(KEPT, said),) if self.kept else ()


def inheritance(
    seen: ServersSeen, wanted: Sequence[Manifest], files: Iterable[Manifest], beside: object
) -> Inheritance:
    """Keep the pods of prometheus-operator as long as ours would be what they would have been when it handed over.

    Everybody who tries this operator on a running stack would else see each server restart, and once more on the way
    back. So what our StatefulSet would be is noted, and theirs is given up when that changes. Replicas come and go
    without it. `files` are those that both kinds of pods read, so theirs must mount them all: rules may be divided
    otherwise. `beside` is what else ours depend on.
    """
    written = {(f["kind"], f["metadata"]["name"]) for f in files}
    complete = written <= {(one.kind, one.name) for one in seen.owned}
    theirs = {shard.name: (shard, shard.inherited) for shard in seen.shards if shard.inherited is not None}
    kept: list[str] = []
    steps: list[Step] = []
    for manifest in wanted:
        shard, left = theirs.get(manifest["metadata"]["name"], (None, None))
        if shard is None or left is None:
            continue
        if shard.name in seen.blocked_stateful_sets:
            kept.append(shard.name)
            continue
        digest = template_digest({"spec": {**manifest["spec"], "replicas": None}, "beside": beside})
        if written <= left.mounts and left.right_for in (digest, str(seen.meta.generation)):
            kept.append(shard.name)
            steps += _keep(shard, left, digest if complete else left.right_for, manifest["spec"]["replicas"])
    replaced = tuple(m["metadata"]["name"] for m in wanted if m["metadata"]["name"] in theirs.keys() - set(kept))
    return Inheritance(tuple(kept), replaced, tuple(steps))


def _keep(shard: ShardSeen, left: Inherited, right_for: str, replicas: int) -> Iterator[Step]:
    if (right_for, replicas) != (left.right_for, shard.wanted):
        call = KeepPods(shard.name, shard.uid, shard.resource_version, left.note(right_for), replicas)
        yield Step(call, "as the resource says", quiet=replicas == shard.wanted)


def give_up(seen: ServersSeen, inherits: Inheritance) -> Plan | None:
    """Make one of those that are not kept anew, with our pods.

    An apply over their template would leave all in it that ours does not name, and their volumes of the same names are
    of other kinds, so that the API server would refuse it for ever.
    """
    return next_made_anew(seen, dict.fromkeys(inherits.replaced, "prometheus-operator's pod template"))


def left_behind(seen: ServersSeen, files: Iterable[Manifest]) -> Iterator[Step]:
    """Take rules away that nobody wants any more, though prometheus-operator wrote them.

    An apply takes back only what it brought itself: a deleted PrometheusRule would go on to alert. Of Secrets its pods
    may read more than we know of, such as templates for notifications: those wait until all pods are ours.
    """
    ours = seen.replaced and all(shard.inherited is None for shard in seen.shards)
    there = {(one.kind, one.name): one for one in seen.owned}
    for file in files:
        one = there.get((file["kind"], file["metadata"]["name"]))
        if one is None or (one.kind == "Secret" and not ours):
            continue
        if surplus := one.keys - file["data"].keys():
            yield Step(DropKeys(one.kind, one.name, one.uid, tuple(sorted(surplus))), "no longer used")
