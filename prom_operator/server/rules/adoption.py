"""Pods that prometheus-operator made run on as they are, until somebody wants them otherwise."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct

from common.control.plan import Plan, Reason, Refused, Step
from common.workload.manifests import DIGEST_LENGTH, json_digest
from prom_operator.server.objects.manifests import Manifest
from prom_operator.server.observation.calls import DropKeys, KeepPods
from prom_operator.server.observation.workload import AdoptedTemplate, Shard, Workload
from prom_operator.server.rules.rollout import recreate_next
from prom_operator.server.rules.status import PODS_KEPT
from prom_operator.server.rules.validation import REQUEUE_NOW_SECONDS

OUTDATED = "-"


def refuse_outdated_fallback(observed: Workload) -> None:
    """Raise Refused if prometheus-operator has applied a spec since we last did.

    Our last accepted spec is then older than what runs, and could shorten the retention or remove shards.
    """
    adopted = (shard.adoption for shard in observed.shards if shard.adoption is not None)
    if observed.edit_rejected and any(len(item.valid_for) != DIGEST_LENGTH for item in adopted):
        raise Refused("OutdatedSpec", "The last accepted spec is older than the one that prometheus-operator applied")


def record_adoption(observed: Workload) -> Plan | None:
    """Note whether prometheus-operator had carried out the resource as it is, before its status is written over.

    Its pods cannot be compared with ours: what differs may be an edit that it never saw, or just its way to write them.
    An edit that was made while no operator ran would be forgotten for ever, or each pod restarted for nothing.
    """
    new = [shard for shard in observed.shards if shard.adoption is not None and not shard.adoption.valid_for]
    if not new:
        return None
    valid_for = str(observed.meta.generation) if observed.carried_out else OUTDATED
    why = "note whether the pods of prometheus-operator are as the resource says"
    steps = (
        Step(KeepPods(s.name, s.uid, s.resource_version, s.adoption.annotation(valid_for)), why, quiet=True)
        for s in new
        if s.adoption is not None
    )
    return Plan(steps=tuple(steps), conditions=observed.reported, requeue_after=REQUEUE_NOW_SECONDS, provisional=True)


class Adoption(Struct, frozen=True):
    """The StatefulSets whose pod template is prometheus-operator's, by what becomes of them."""

    kept: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    steps: tuple[Step, ...] = ()
    """For those that are kept."""

    @property
    def reasons(self) -> tuple[Reason, ...]:
        """Until when they are kept."""
        until = "until an edit changes pods; then they restart, one at a time"
        message = f"{', '.join(self.kept)}: the pods stay as prometheus-operator made them, {until}"
        return (Reason(PODS_KEPT, message),) if self.kept else ()


def plan_adoption(
    observed: Workload, desired: Sequence[Manifest], files: Iterable[Manifest], extra: object
) -> Adoption:
    """Keep the pods of prometheus-operator as long as ours would be what they would have been when it handed over.

    Everybody who tries this operator on a running stack would else see each server restart, and once more on the way
    back. So what our StatefulSet would be is noted, and theirs is given up when that changes. Replicas come and go
    without it. `files` are those that both kinds of pods read, so theirs must mount them all: rules may be divided
    otherwise. `extra` is what else ours depend on.
    """
    written = {(f["kind"], f["metadata"]["name"]) for f in files}
    complete = written <= {(item.kind, item.name) for item in observed.owned}
    adopted_shards = {shard.name: (shard, shard.adoption) for shard in observed.shards if shard.adoption is not None}
    kept: list[str] = []
    steps: list[Step] = []
    for manifest in desired:
        shard, adopted = adopted_shards.get(manifest["metadata"]["name"], (None, None))
        if shard is None or adopted is None:
            continue
        if shard.name in observed.blocked_stateful_sets:
            kept.append(shard.name)
            continue
        digest = json_digest({"spec": {**manifest["spec"], "replicas": None}, "beside": extra})
        if written <= adopted.mounts and adopted.valid_for in (digest, str(observed.meta.generation)):
            kept.append(shard.name)
            steps += _keep_pods(shard, adopted, digest if complete else adopted.valid_for, manifest["spec"]["replicas"])
    replaced = tuple(
        m["metadata"]["name"] for m in desired if m["metadata"]["name"] in adopted_shards.keys() - set(kept)
    )
    return Adoption(tuple(kept), replaced, tuple(steps))


def _keep_pods(shard: Shard, adopted: AdoptedTemplate, valid_for: str, replicas: int) -> Iterator[Step]:
    if (valid_for, replicas) != (adopted.valid_for, shard.desired):
        call = KeepPods(shard.name, shard.uid, shard.resource_version, adopted.annotation(valid_for), replicas)
        yield Step(call, "as the resource says", quiet=replicas == shard.desired)


def replace_adopted(observed: Workload, adoption: Adoption) -> Plan | None:
    """Make one of those that are not kept anew, with our pods.

    An apply over their template would leave all in it that ours does not name, and their volumes of the same names are
    of other kinds, so that the API server would refuse it for ever.
    """
    return recreate_next(observed, dict.fromkeys(adoption.replaced, "prometheus-operator's pod template"))


def drop_stale_keys(observed: Workload, files: Iterable[Manifest]) -> Iterator[Step]:
    """Take rules away that nobody wants any more, though prometheus-operator wrote them.

    An apply takes back only what it brought itself: a deleted PrometheusRule would go on to alert. Of Secrets its pods
    may read more than we know of, such as templates for notifications: those wait until all pods are ours.
    """
    ours = observed.replaced and all(shard.adoption is None for shard in observed.shards)
    existing = {(item.kind, item.name): item for item in observed.owned}
    for file in files:
        item = existing.get((file["kind"], file["metadata"]["name"]))
        if item is None or (item.kind == "Secret" and not ours):
            continue
        if surplus := item.keys - file["data"].keys():
            yield Step(DropKeys(item.kind, item.name, item.uid, tuple(sorted(surplus))), "no longer used")
