"""Find out whether the configuration works only in pods that have a new template.

Monitors, rules and Secrets reach the pods at once, and may have been changed together with the spec.
"""

from __future__ import annotations

import base64
import gzip
import posixpath
import re
from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import Any

from msgspec.structs import replace

from common.sdk import CONFIG_MAP, SECRET, STATEFUL_SET, Apply, Delete, Manifest, Plan, Refused
from prom_operator.api.v1 import CommonSpec
from prom_operator.config.version import parse
from prom_operator.server.observation import Workload
from prom_operator.server.reloads.pod_inputs import added_input, mounted_objects, mounted_paths, variables
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.server.status import COMPLETE
from prom_operator.server.workload.observation import PodVariant, Shard

_PATH = re.compile(r"""(?<![^\s"'\[,])(?:\.\.)?/[^\s"',\]}]+""")
_TEMPLATE_ACTION = re.compile(r"""\{\{-?\s*(define|template)\s+\\?"([^"\\]+)""")


def need_for_edit(observed: Workload, before: Plan, after: Plan) -> str:
    """Say what would not work under the last accepted spec, whose plan is `before`, or return an empty string."""
    if skipped := sorted(_errors(before, observed) - _errors(after, observed)):
        return f"{skipped[0]} is valid only with the edit"
    text = _config_text(before, observed.names.container)
    undefined = _template_names(text, "template") - _template_names(text, "define")
    if names := sorted(undefined & _template_names(_config_text(after, observed.names.container), "define")):
        return f"the configuration uses the template {names[0]}"
    for old, new in zip(stateful_sets(before)[:1], stateful_sets(after), strict=False):
        return _need_for_inputs(observed, text, old["spec"]["template"], new["spec"]["template"])
    return ""


def need_for_rollout(observed: Workload, shard: Shard, desired: Manifest, apply: Callable[[Any], Plan]) -> bool:
    """Whether the files of the spec in effect may not work in the pods that a shard has now."""
    template = desired["spec"]["template"]
    if shard.adoption is not None or mounted_objects(template) != shard.mounts:
        return True
    return bool(missing_input(observed, PodVariant(shard.version, shard.template), template, apply))


def missing_input(observed: Workload, old: PodVariant, template: Manifest, apply: Callable[[Any], Plan]) -> str:
    """Name a part of the template that older pods lack and the files may need, or return an empty string."""
    if added := added_input(old.manifest or {}, template, observed.names.container):
        return added
    return f"version {observed.version}" if _has_other_files(observed, old.version, apply) else ""


def _has_other_files(observed: Workload, version: str, apply: Callable[[Any], Plan]) -> bool:
    if parse(version) in (None, observed.version):
        return False
    running = replace(observed, spec=replace(observed.spec, version=version))
    try:
        return _files(apply(running)) != _files(apply(observed))
    except Refused:
        return True


def stateful_sets(plan: Plan) -> list[Manifest]:
    """Return the StatefulSets that a plan applies, or creates after a deletion."""
    found: list[Manifest] = []
    for step in plan.steps:
        match step.action:
            case Apply(object={"kind": STATEFUL_SET.kind} as manifest) | Delete(successor={} as manifest):
                found.append(dict(manifest))
    return found


def _need_for_inputs(observed: Workload, text: str, old: Manifest, new: Manifest) -> str:
    container = observed.names.container
    added = mounted_paths(new, container) - mounted_paths(old, container)
    paths = sorted(mount.path for mount in added if _is_users_volume(observed, mount.volume))
    names = sorted(variables(new, container) - variables(old, container))
    if isinstance(observed.spec, CommonSpec) and is_config_unmanaged(observed.spec):
        return next((f"the configuration that you manage may use {item}" for item in (*paths, *names)), "")
    directory = f"/etc/{container}/config_out"
    patterns = {posixpath.join(directory, item) for item in (*_PATH.findall(text), *observed.file_patterns)}
    used = [path for path in paths if any(_is_below(pattern, path) for pattern in patterns)]
    used += (name for name in names if name in text)
    return f"the configuration uses {used[0]}" if used else ""


def _is_users_volume(observed: Workload, name: str) -> bool:
    """The other volumes serve fields of the spec, which wait with the edit."""
    return name.startswith(("secret-", "configmap-")) or any(v.get("name") == name for v in observed.spec.volumes)


def _is_below(pattern: str, path: str) -> bool:
    """Whether a glob pattern can match a path, or a file below it."""
    desired = posixpath.normpath(pattern).split("/")
    parts = path.split("/")
    return len(desired) >= len(parts) and all(map(fnmatchcase, parts, desired, strict=False))


def _errors(plan: Plan, observed: Workload) -> set[str]:
    """Name what a plan omits from the configuration, among what the submitted spec selects."""
    findings = [found for c in plan.conditions if c.type == COMPLETE for found in c.findings if found.error]
    subjects = {finding.subject for finding in findings}
    fields = {finding.field for finding in findings if finding.subject is None and finding.field}
    return fields | {str(item.ref) for item in observed.selected if item.ref in subjects}


def _files(plan: Plan) -> list[Manifest]:
    applied = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
    return [manifest for manifest in applied if manifest["kind"] in (SECRET.kind, CONFIG_MAP.kind)]


def _config_text(plan: Plan, container: str) -> str:
    """Return the contents of the generated Secrets that have a configuration file.

    Only the file that the operator has compressed is decompressed. The other keys can be copies of the user's.
    """
    config_key = f"{container}.yaml.gz"
    texts = []
    for data in (manifest["data"] for manifest in _files(plan) if manifest["kind"] == SECRET.kind):
        for key, encoded in data.items() if config_key in data else ():
            content = base64.b64decode(encoded)
            texts.append(gzip.decompress(content) if key == config_key else content)
    return b"\n".join(texts).decode(errors="replace")


def _template_names(text: str, action: str) -> set[str]:
    return {name for found, name in _TEMPLATE_ACTION.findall(text) if found == action}
