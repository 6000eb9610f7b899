"""Decides which settings a copy gets, wherever they are set. It keeps the others, which a new version may refuse."""

from __future__ import annotations

import re

from common.sdk import JsonDict, JsonMapping, Refused, format_names
from common.sdk.rehearsal import Isolation
from common.sdk.workload import as_mapping, as_mappings, find_container
from es_operator.api.copy_spec import EXPORTER_SETTINGS
from es_operator.api.distribution import Distribution
from es_operator.rehearsal.observation import Original
from es_operator.restore.cluster_bound import CONNECTING, SIZE_DEPENDENT
from es_operator.restore.drill_node import setting_name
from es_operator.settings.observation import flatten_settings
from es_operator.workload.names import CONTAINER

_WORD = re.compile(r"(?:-E)?([\w.]+)")


def isolate_config(config: JsonMapping, path: str, isolation: Isolation, *, reduced: bool) -> JsonDict:
    """Return the copy's `config`. A monitoring exporter is disabled instead, because keystore entries depend on it."""
    names = flatten_settings(config)
    exporters = sorted(
        {name.removeprefix(EXPORTER_SETTINGS).split(".")[0] for name in names if name.startswith(EXPORTER_SETTINGS)}
    )
    switches = {f"{EXPORTER_SETTINGS}{exporter}.enabled": False for exporter in exporters}
    dropped = [name for name in names if _is_dropped(name, reduced) and not name.startswith(EXPORTER_SETTINGS)]
    _note_dropped(dropped, path, isolation)
    if exporters:
        isolation.note(f"{path} disables the monitoring exporter {format_names(exporters)}")
    return _without(config, {*dropped, *switches}) | switches


def _is_dropped(setting: str, reduced: bool) -> bool:
    return setting.startswith(CONNECTING) or (reduced and setting.startswith(SIZE_DEPENDENT))


def _note_dropped(names: list[str], path: str, isolation: Isolation) -> None:
    if names:
        isolation.note(f"{path} lacks {format_names(names, 20)}, which the nodes could refuse after the edit")


def _without(config: JsonMapping, names: set[str], prefix: str = "") -> JsonDict:
    """Keep the nesting, so that the paths of an edit stay the same."""
    kept = {}
    for key, value in config.items():
        if isinstance(value, dict):
            if nested := _without(value, names, f"{prefix}{key}."):
                kept[key] = nested
        elif prefix + key not in names:
            kept[key] = value
    return kept


def isolate_environment(node: JsonDict, path: str, original: Original, isolation: Isolation, *, reduced: bool) -> None:
    """Remove the same settings from the node's container, in place. The images turn variables into settings."""
    for variable in as_mappings(node.get("env")):
        name = str(variable.get("name"))
        if _is_dropped(setting_name(name), reduced):
            node["env"].remove(variable)
            _note_dropped([name], path, isolation)
    for source in as_mappings(node.get("envFrom")):
        field, name = env_source(source)
        keys = original.variables.get((field, name))
        prefix = source.get("prefix", "")
        if keys is None or any(_is_dropped(setting_name(f"{prefix}{key}"), reduced) for key in keys):
            node["envFrom"].remove(source)
            isolation.note(f"{path} lacks the variables of {field} {name}, which may refer to other nodes or systems")


def env_source(source: JsonMapping) -> tuple[str, str]:
    """Return the field and the name of an entry in `envFrom`."""
    field = "secretRef" if source.get("secretRef") else "configMapRef"
    return field, str(as_mapping(source.get(field)).get("name", ""))


def require_known_settings(template: JsonMapping, path: str, distribution: Distribution) -> None:
    """Raise Refused if a pod template gives the node settings that cannot be removed."""
    node = find_container(template, CONTAINER)
    words = _WORD.findall(f"{node.get('command')} {node.get('args')}".replace("\\n", " "))
    if found := [word for word in words if setting_name(word).startswith(CONNECTING)]:
        problem = f"sets {found[0]} on the command line"
    elif _replaces_settings_file(template, distribution):
        problem = f"replaces {distribution.program}.yml"
    else:
        return
    message = f"{path} {problem}, so a copy could connect to other clusters. Move the settings to spec.config."
    raise Refused("CopyNotIsolated", message, field=path)


def _replaces_settings_file(template: JsonMapping, distribution: Distribution) -> bool:
    node = find_container(template, CONTAINER)
    file = f"{distribution.home}/config/{distribution.program}.yml"
    variables = [variable.get("name") for variable in as_mappings(node.get("env"))]
    return (
        any(mount.get("mountPath") == file for mount in as_mappings(node.get("volumeMounts")))
        or any(one.get("name") == "config" for one in as_mappings(as_mapping(template.get("spec")).get("volumes")))
        or any(name in variables for name in ("ES_PATH_CONF", "OPENSEARCH_PATH_CONF"))
    )
