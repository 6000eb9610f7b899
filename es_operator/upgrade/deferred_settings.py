"""Keeps the settings, plugins and JVM options of a node group as deployed while its upgrade waits.

The spec's are meant for spec.version, and a node does not start with one that its version does not know.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Raw

from common.sdk.workload import as_mappings, find_container
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import KeptSettings
from es_operator.settings.observation import AWARENESS_SETTING, flatten_settings
from es_operator.workload.layout import NodeGroup
from es_operator.workload.names import CONTAINER, settings_file

_NEVER_DEFERRED = ("path.repo", "s3.client.", "gcs.client.", "azure.client.", "node.attr.", AWARENESS_SETTING)
"""Prefixes of the settings that the snapshot before an upgrade, or a shard without a node, may need."""
_HEAP_OPTIONS = ("-Xms", "-Xmx")


def kept_settings(observed: Observation, group: NodeGroup, version: Version) -> KeptSettings | None:
    """Return what a group has deployed if it stays on an older version than the spec's, and needs no repair."""
    if observed.version is None or version >= observed.version or observed.record is None:
        return None
    kept = observed.record.kept_settings.get(group.name)
    if (workload := observed.workload_for(group)) is not None:
        kept = KeptSettings(str(workload.version), workload.config, workload.plugins, workload.java_options)
    if kept is None or kept.version != str(version) or not _deployed_file(observed, group, kept):
        return None
    return None if _needs_repair(observed, group) else kept


def _needs_repair(observed: Observation, group: NodeGroup) -> bool:
    """Whether a pod of the group crashes, or one of another group does in a rollout that this one has yet to finish."""
    crashing = [pod for pod in observed.pods if pod.crash_looping and not pod.out_of_space]
    return bool(crashing) and any(pod.group == group.name for pod in (*crashing, *observed.stale_pods))


def _deployed_file(observed: Observation, group: NodeGroup, kept: KeptSettings) -> str:
    files = observed.record.files if observed.record is not None else {}
    return files.get(settings_file(group.name, kept.config), "")


def effective_settings(
    observed: Observation, group: NodeGroup, version: Version, desired: Mapping[str, object], managed: Sequence[str]
) -> dict[str, object]:
    """Return the settings to deploy now. The operator's own suit the version; `managed` are those that it may unset.

    The deployed order and spelling are kept, because the hash of the file is part of the pod template.
    """
    kept = kept_settings(observed, group, version)
    if kept is None:
        return dict(desired)
    lines = (line.partition(": ") for line in _deployed_file(observed, group, kept).split("\n") if line)
    deployed = {name: Raw(value) for name, _, value in lines}
    configured = flatten_settings(observed.hub.config) | flatten_settings(group.node_set.config)
    generated = {*managed, *(desired.keys() - configured.keys())}
    settings = {}
    for name in {**deployed, **desired}:
        needed = name.startswith(_NEVER_DEFERRED) or _may_fix_deprecation(observed, name, deployed)
        source = desired if needed or name in generated else deployed
        if name in source:
            settings[name] = source[name]
    return settings


def _may_fix_deprecation(observed: Observation, name: str, deployed: Mapping[str, object]) -> bool:
    """The running version knows a setting that it has or names. Not every message names the one to remove."""
    survey = observed.cluster.survey if observed.cluster else None
    return survey is not None and any(name in deployed or name in message for message in survey.deprecated)


def effective_plugins(observed: Observation, group: NodeGroup, version: Version, desired: Sequence[str]) -> list[str]:
    """Return the plugins to install now. A repository plugin for this version is added, as the snapshot may need it."""
    kept = kept_settings(observed, group, version)
    if kept is None:
        return list(desired)
    plugins = list(kept.plugins)
    for name in ("repository-s3", "repository-gcs", "repository-azure"):
        if not any(name in plugin for plugin in plugins):
            plugins += [plugin for plugin in desired if plugin == name or (name in plugin and str(version) in plugin)]
    return plugins


def effective_java_options(observed: Observation, group: NodeGroup, version: Version, desired: str) -> str:
    """Return the JVM options to deploy now. The heap follows the spec, because the memory limit does."""
    kept = kept_settings(observed, group, version)
    if kept is None or _overrides_java_options(observed, group):
        return desired
    heap = _heap_options(desired)
    if heap == _heap_options(kept.java_options):
        return kept.java_options
    others = (option for option in kept.java_options.split() if not option.startswith(_HEAP_OPTIONS))
    return " ".join((*heap, *others))


def _heap_options(options: str) -> list[str]:
    return [option for option in options.split() if option.startswith(_HEAP_OPTIONS)]


def _overrides_java_options(observed: Observation, group: NodeGroup) -> bool:
    variables = as_mappings(find_container(group.node_set.pod_template, CONTAINER).get("env"))
    return any(variable.get("name") == DISTRIBUTIONS[observed.hub.distribution].java_options for variable in variables)
