"""Rejects an edit that would replace a running pod with one that waits for a Secret, a ConfigMap or a key."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan, Refused, SpecFinding
from common.control.spec import accepted_spec
from common.kube.errors import Forbidden
from common.kube.resource import SECRET, STATEFUL_SET
from common.resources.fields import SUBDOMAIN_PATTERN
from common.resources.kind import CustomResource
from common.resources.validate import FieldPath, format_path
from common.workload.mounts import Mount, find_mounts, walk

POLL_SECONDS = 10.0  # the operators do not watch every ConfigMap
_ABSENT = "does not exist, so a pod cannot start. Create it"


class _Keys(msgspec.Struct, rename="camel"):
    data: dict[str, msgspec.Raw] = {}
    binary_data: dict[str, msgspec.Raw] = {}


async def refuse_new_missing_mounts(key: Key, resource: CustomResource, plan: Plan, world: World) -> None:
    """Raise Refused if an edit adds such a mount. One that the cluster already has must not block other edits."""
    if plan.rejects_spec or resource.submitted is not None or accepted_spec.is_paused(resource):
        return
    accepted = accepted_spec.accepted_json(resource)
    if not accepted or accepted == resource.spec_json:
        return
    known = set(find_mounts(msgspec.json.decode(accepted), resource.kind.resource.group))
    for stateful_set in world.owned(key, STATEFUL_SET):
        if isinstance(spec := getattr(stateful_set, "spec", None), msgspec.Raw):
            known.update(find_mounts(msgspec.json.decode(spec)))
    added = {mount: path for mount, path in required_mounts(resource, plan).items() if mount not in known}
    for finding in await missing_mounts(added, key.namespace, world):
        raise Refused(finding.reason, finding.message, POLL_SECONDS, field=finding.field)


def required_mounts(resource: CustomResource, plan: Plan) -> dict[Mount, FieldPath]:
    """Return the user's objects that the pods need, with the fields that name them.

    The StatefulSets show which of an application's own fields become mounts.
    """
    spec = msgspec.json.decode(resource.spec_json or msgspec.json.encode(resource.spec))
    mounts = find_mounts(spec, resource.kind.resource.group)
    named = _fields_by_value(spec)
    applied = [step.action.object for step in plan.steps if isinstance(step.action, Apply)]
    for mount in find_mounts([manifest for manifest in applied if manifest["kind"] == STATEFUL_SET.kind]):
        if mount.name in named:
            mounts.setdefault(mount if mount.key in named else mount._replace(key=""), named[mount.name])
    generated = {(manifest["kind"], manifest["metadata"].get("name")) for manifest in applied}
    return {mount: path for mount, path in mounts.items() if (mount.resource.kind, mount.name) not in generated}


async def missing_mounts(mounts: Mapping[Mount, FieldPath], namespace: str, world: World) -> list[SpecFinding]:
    """Return a finding for each mount that is known to be missing."""
    findings = []
    for mount, path in mounts.items():
        if problem := await _problem(mount, namespace, world):
            findings.append(_finding(mount, path, problem))
    return findings


def missing_pod_secrets(resource: CustomResource, names: Iterable[str], world: World) -> tuple[SpecFinding, ...]:
    """Return a finding for each of these Secrets that is not in the cache, whether or not an edit has added it."""
    missing = [name for name in names if world.find_secret(resource.metadata.namespace, name) is None]
    if world.offline or not missing:
        return ()
    spec = accepted_spec.fields_in_effect(resource)
    mounted = {mount.name: path for mount, path in find_mounts(spec).items() if mount.resource == SECRET}
    fields = _fields_by_value(spec) | mounted
    return tuple(_finding(Mount(SECRET, name), fields.get(name, ("spec",)), _ABSENT) for name in missing)


def _fields_by_value(spec: object) -> dict[str, FieldPath]:
    return {value: path for path, value in walk(spec, ("spec",)) if isinstance(value, str)}


def _finding(mount: Mount, path: FieldPath, problem: str) -> SpecFinding:
    field = format_path(path)
    message = f"{field}: {mount.resource.kind} {mount.name} {problem}, or remove the reference"
    return SpecFinding(missing_reason(mount), message, field)


def missing_reason(mount: Mount) -> str:
    """Return the reason for a missing object or key."""
    return "SecretMissing" if mount.resource == SECRET else "ConfigMapMissing"


async def _problem(mount: Mount, namespace: str, world: World) -> str:
    if (mount.resource.kind, namespace, mount.name) in world.unknown_keys:
        return ""
    if not re.search(SUBDOMAIN_PATTERN, mount.name):
        return "cannot exist, because the name is not valid. Correct it"
    in_files = world.file_secret_keys if mount.resource == SECRET else world.file_config_map_keys
    keys = in_files.get((namespace, mount.name))
    if world.lookup is not None:
        try:
            found = await world.lookup.live(mount.resource, namespace, mount.name, _Keys)
        except Forbidden:
            return ""
        if found is None:
            return _ABSENT
        keys = frozenset({*found.data, *found.binary_data})
    if mount.key and keys is not None and mount.key not in keys:
        return f"has no key {mount.key}, so a pod cannot start. Add it"
    return ""
