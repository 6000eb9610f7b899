"""Keep the pods that prometheus-operator created running until an edit changes the pod template."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from msgspec import Struct

from common.sdk import Manifest, Plan, Reason, Refused, Step
from common.sdk.classes import edit_id
from common.sdk.workload import DIGEST_LENGTH, as_mapping, json_digest
from prom_operator.server.calls import PatchAdoptedStatefulSet, RemoveFinalizer, RemoveForeignKeys
from prom_operator.server.observation import Workload
from prom_operator.server.rollout.rules import recreate_next
from prom_operator.server.status import PODS_KEPT
from prom_operator.server.validation import REQUEUE_NOW_SECONDS
from prom_operator.server.workload.observation import AdoptedTemplate, Shard

OUTDATED = "-"
FINALIZER = "monitoring.coreos.com/status-cleanup"
"""Set under prometheus-operator's feature gate StatusForConfigurationResources. It would block deletion forever."""
_OVERFLOW = re.compile(r"-(rulefiles|tls-assets)-[1-9]\d*$")


def refuse_outdated_fallback(observed: Workload) -> None:
    """Raise Refused if prometheus-operator has applied a spec since we last did.

    Our last accepted spec is then outdated, and could shorten the retention or remove shards.
    """
    adopted = (shard.adoption for shard in observed.shards if shard.adoption is not None)
    if observed.edit_rejected and any(len(item.valid_for) != DIGEST_LENGTH for item in adopted):
        raise Refused("OutdatedSpec", "The last accepted spec is older than the one that prometheus-operator applied")


def record_adoption(observed: Workload) -> Plan | None:
    """Record whether prometheus-operator had reconciled the current spec, before its status is overwritten.

    Comparing pod templates cannot distinguish an edit made while no operator ran from a difference between the two
    operators. Without this record, such an edit would be lost or every pod would restart needlessly.
    """
    new = [shard for shard in observed.shards if shard.adoption is not None and not shard.adoption.valid_for]
    if not new:
        return None
    valid_for = edit_id(observed.meta) if observed.carried_out else OUTDATED
    why = "Recording whether prometheus-operator had applied the current spec"
    steps = (
        Step(
            PatchAdoptedStatefulSet(s.name, s.uid, s.resource_version, s.adoption.annotation(valid_for)),
            why,
            quiet=True,
        )
        for s in new
        if s.adoption is not None
    )
    release = Step(RemoveFinalizer(FINALIZER), "Removing prometheus-operator's finalizer, if it is set", quiet=True)
    return Plan((release, *steps), requeue_after=REQUEUE_NOW_SECONDS, provisional=True)


class Adoption(Struct, frozen=True):
    """The StatefulSets with prometheus-operator's pod template, split into those to keep and those to replace."""

    kept: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    steps: tuple[Step, ...] = ()
    """The steps for those that are kept."""

    @property
    def reasons(self) -> tuple[Reason, ...]:
        """The PodsKept reason, if any StatefulSet is kept."""
        until = "until an edit changes the pod template; they then restart one at a time"
        message = f"Keeping the pods that prometheus-operator created for {', '.join(self.kept)} {until}"
        return (Reason(PODS_KEPT, message),) if self.kept else ()


def plan_adoption(
    observed: Workload, desired: Sequence[Manifest], files: Iterable[Manifest], extra: object
) -> Adoption:
    """Keep prometheus-operator's pods while our desired StatefulSet is the same as at adoption, apart from replicas.

    This avoids restarting every server on migration, and again on migrating back. The adopted pods must mount all
    `files`. Their number does not count otherwise, because pods of 0.95 have spare mounts for rules. `extra` holds
    any other inputs of our pods. Hibernation ends the adoption, since the pods stop anyway.
    """
    written = {(f["kind"], f["metadata"]["name"]) for f in files}
    overflow = {name for _, name in written if _OVERFLOW.search(name)}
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
        spec = {**manifest["spec"], "replicas": None}
        digest = json_digest({"spec": _without(spec, overflow), "beside": extra})
        of_0_1_0 = json_digest({"spec": spec, "beside": extra}) if overflow else digest
        unchanged = adopted.valid_for in (digest, of_0_1_0, edit_id(observed.meta))
        if (unchanged or _kept_by_0_1_0(observed, adopted)) and written <= adopted.mounts and not observed.hibernates:
            kept.append(shard.name)
            steps += _keep_pods(shard, adopted, digest if complete else adopted.valid_for, manifest["spec"]["replicas"])
    replaced = tuple(
        m["metadata"]["name"] for m in desired if m["metadata"]["name"] in adopted_shards.keys() - set(kept)
    )
    return Adoption(tuple(kept), replaced, tuple(steps))


def _without(node: object, files: Collection[str]) -> object:
    """Return a part of a manifest without the volumes, mounts and arguments for these ConfigMaps and Secrets."""
    if files and isinstance(node, Mapping):
        return {key: _without(value, files) for key, value in node.items()}
    if files and isinstance(node, list | tuple):
        return [_without(item, files) for item in node if _file_name(item) not in files]
    return node


def _file_name(item: object) -> str:
    if isinstance(item, Mapping):
        return str(item.get("name") or as_mapping(item.get("secret")).get("name"))
    return str(item).rpartition("/")[2]


def _kept_by_0_1_0(observed: Workload, adopted: AdoptedTemplate) -> bool:
    """Whether 0.1.0 kept the pods for the current spec. Its digest is of no use: it had other default versions."""
    kept = observed.carried_out and any(condition.reason == PODS_KEPT for condition in observed.reported)
    defaulted = observed.versions_record is not None
    return observed.status_of_0_1_0 and kept and defaulted and len(adopted.valid_for) == DIGEST_LENGTH


def _keep_pods(shard: Shard, adopted: AdoptedTemplate, valid_for: str, replicas: int) -> Iterator[Step]:
    if (valid_for, replicas) != (adopted.valid_for, shard.desired):
        call = PatchAdoptedStatefulSet(
            shard.name, shard.uid, shard.resource_version, adopted.annotation(valid_for), replicas
        )
        yield Step(call, f"Applying the spec to adopted StatefulSet {shard.name}", quiet=replicas == shard.desired)


def replace_adopted(observed: Workload, adoption: Adoption) -> Plan | None:
    """Recreate one adopted StatefulSet with our pod template.

    An apply would keep prometheus-operator's fields, and fail because volumes with the same name differ in type.
    """
    return recreate_next(observed, dict.fromkeys(adoption.replaced, "the pod template from prometheus-operator"))


def drop_stale_keys(observed: Workload, files: Iterable[Manifest]) -> Iterator[Step]:
    """Remove obsolete keys that prometheus-operator wrote, or a deleted PrometheusRule would keep alerting.

    Secrets wait until all pods are ours, because adopted pods may read other keys, such as notification templates.
    Only a TLS file that has moved to another Secret goes at once: its old copy would hide a renewed certificate.
    """
    adopted = [item for item in observed.owned if item.keys]
    if not adopted:
        return
    ours = observed.replaced and all(shard.adoption is None for shard in observed.shards)
    desired = {(file["kind"], file["metadata"]["name"]): file["data"].keys() for file in files}
    rules = observed.names.rules_config_map(observed.name, 0).removesuffix("0")
    assets = observed.names.assets_secret(observed.name, 0).removesuffix("0")
    tls_files = {key for (_, name), keys in desired.items() if name.startswith(assets) for key in keys}
    for item in adopted:
        written = desired.get((item.kind, item.name))
        surplus = item.keys.difference(written or ())
        if ours:
            stale = surplus if written is not None else frozenset()  # unused objects are deleted
        elif item.kind == "Secret":
            stale = surplus & tls_files if item.name.startswith(assets) else frozenset()
        else:
            stale = surplus if item.name.startswith(rules) else frozenset()
        if stale:
            call = RemoveForeignKeys(item.kind, item.name, item.uid, tuple(sorted(stale)))
            yield Step(call, f"Removing unused keys from {item.kind} {item.name}")
