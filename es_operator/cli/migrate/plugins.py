"""Converts an init container that only installs plugins into spec.plugins."""

from __future__ import annotations

import re
import shlex

from common.sdk.cli import Object
from es_operator.cli.migrate.generated import drop_container, drop_mounts
from es_operator.cli.migrate.ledger import ANY
from es_operator.cli.migrate.source import CONFIG, HOME, PLUGINS, Context, SourceNodes

_TOOL = re.compile(rf"((\./|{HOME}/)?bin/)?elasticsearch-plugin")
_SHELL = re.compile(r"(/usr/bin/env |(/usr)?/bin/)?(ba)?sh( -[eux]+)* -[eux]*c[eux]*")
_SHELL_OPTIONS = re.compile(r"(set( -[eux]+| -[eux]*o pipefail)+)?")
_FLAGS = ("-b", "--batch", "-p", "--purge", "-s", "--silent", "-v", "--verbose")
_OPERATOR_MOUNTS = [{"name": "settings", "mountPath": CONFIG}, {"name": "plugins", "mountPath": PLUGINS}]


def is_installable(plugin: str) -> bool:
    """Whether this is a name or a URL without credentials, and has nothing that a shell would expand."""
    return re.fullmatch(r"[a-z0-9][\w.-]*|https?://[\w.:/%+=-]+", plugin, re.ASCII) is not None


def installed_plugins(command: list[str]) -> list[str]:
    """Return the plugins that a command installs, or none if it does anything else."""
    try:
        statements = _statements(command[-1]) if _SHELL.fullmatch(" ".join(command[:-1])) else [command]
    except ValueError:
        return []
    last_verbs: dict[str, str] = {}
    for words in statements:
        if words[1:2] not in (["install"], ["remove"]) or not _TOOL.fullmatch(words[0]):
            return []
        last_verbs |= {word: words[1] for word in words[2:] if word not in _FLAGS}
    # Removing a plugin before its installation only makes the script repeatable.
    understood = all(verb == "install" and is_installable(plugin) for plugin, verb in last_verbs.items())
    return list(last_verbs) if understood else []


def _statements(script: str) -> list[list[str]]:
    lines = (line for line in script.splitlines() if not line.lstrip().startswith("#"))
    parts = re.split(r"&&|;|\n", "\n".join(lines).replace("\\\n", ""))
    return [shlex.split(part) for part in parts if not _SHELL_OPTIONS.fullmatch(part.strip())]


def convert_installers(context: Context, nodes: SourceNodes) -> None:
    """Replace the installers that are understood in full. Any other stays in the pod, and blocks."""
    for container in list(nodes.pod["initContainers"]):
        command = [*container.get("command", ()), *container.get("args", ())]
        plugins = installed_plugins(command)
        if plugins and _is_ordinary(nodes, container):
            nodes.plugins += plugins
            own = {"command": ANY, "args": ANY, "volumeMounts": _OPERATOR_MOUNTS}
            drop_container(context, nodes, container["name"], own)
        elif "elasticsearch-plugin" in " ".join(command):
            context.block(
                f"Init container {container['name']} runs elasticsearch-plugin in a way that cannot be converted. "
                "List its plugins in spec.plugins or put them in spec.image, and remove those lines from podTemplate."
            )
    if not nodes.plugins:
        return
    volume, _ = nodes.file_at(PLUGINS)
    shared = any(
        mount["name"] == m["name"] for mount in _at_plugins(nodes) for c in nodes.others for m in c["volumeMounts"]
    )
    if "emptyDir" in volume and not shared:
        drop_mounts(context, nodes, nodes.container, _at_plugins(nodes).__contains__)
    if _at_plugins(nodes):
        context.block(f"The mount at {PLUGINS} would hide spec.plugins. Remove it from podTemplate.")


def _at_plugins(nodes: SourceNodes) -> list[Object]:
    return [mount for mount in nodes.container["volumeMounts"] if mount["mountPath"].rstrip("/") == PLUGINS]


def _is_ordinary(nodes: SourceNodes, container: Object) -> bool:
    """The operator's installer has the node's image and no variables, so it would not use a proxy."""
    same_image = container.get("image", nodes.image) == nodes.image
    return same_image and not container.get("envFrom") and "proxy" not in str(container["env"]).lower()
