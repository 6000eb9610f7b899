"""One StatefulSet of a source while it is converted.

A step removes what it has handled. What remains of the pod and of the settings goes into the manifest, and what remains
in the ledger goes into the report.
"""

from __future__ import annotations

import base64
import copy
import posixpath
from dataclasses import dataclass, field

from common.sdk import CONFIG_MAP, SECRET
from common.sdk.cli import Api, Migration, Object
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.cli.migrate.ledger import ANY, Ledger, discard, take
from es_operator.takeover.observation import Origin
from es_operator.workload.names import CONTAINER

HOME = DISTRIBUTIONS["elasticsearch"].home
CONFIG = f"{HOME}/config"
PLUGINS = f"{HOME}/plugins"
_KEY_REFERENCE = {"name": ANY, "key": ANY, "optional": ANY}
_VARIABLE = {
    "name": ANY,
    "value": ANY,
    "valueFrom": {
        "fieldRef": {"apiVersion": "v1", "fieldPath": ANY},
        "secretKeyRef": _KEY_REFERENCE,
        "configMapKeyRef": _KEY_REFERENCE,
    },
}


@dataclass
class Context:
    """The namespace of the source, and the result so far."""

    api: Api
    namespace: str
    result: Migration = field(default_factory=Migration)
    ledger: Ledger = field(default_factory=Ledger)
    converted: set[tuple[str, str]] = field(default_factory=set)
    """The kind and name of each object whose content is accounted for."""

    def track(self, kind: str, found: Object) -> Object:
        """Return the copy of an object whose remaining fields are reported."""
        name = found["metadata"]["name"]
        self.converted.add((kind, name))
        rest = self.ledger.track(f"{kind} {name}", found)
        if all(owner["kind"] == "Elasticsearch" for owner in found["metadata"].get("ownerReferences") or ()):
            take(rest, "metadata", "ownerReferences")
        return rest

    def secret(self, name: str) -> dict[str, bytes]:
        """Return the data of a Secret, which is empty if it does not exist."""
        found = self.api.get(SECRET, self.namespace, name) or {}
        return {key: base64.b64decode(value) for key, value in (found.get("data") or {}).items()}

    def config_map(self, name: str) -> dict[str, str]:
        """Return the data of a ConfigMap, which is empty if it does not exist."""
        return (self.api.get(CONFIG_MAP, self.namespace, name) or {}).get("data") or {}

    def block(self, message: str) -> None:
        """Record what the user has to resolve before the takeover."""
        _add(self.result.blockers, message)

    def lose(self, message: str) -> None:
        """Record what the cluster will do without."""
        _add(self.result.not_carried_over, message)


def _add(lines: list[str], line: str) -> None:
    if line not in lines:
        lines.append(line)


@dataclass
class SourceNodes:
    """A StatefulSet. The module of its tool fills in the fields that have defaults."""

    stateful_set: Object
    """As it was read. It is never changed."""
    origin: Origin
    rest: Object
    """Its copy in the ledger, without the pod spec."""
    pod: Object
    """What remains of the pod spec."""
    name: str = ""
    """The name of the node set."""
    fields: Object = field(default_factory=dict)
    """More fields of the node set."""
    settings: dict[str, object] = field(default_factory=dict)
    """What remains of the flattened elasticsearch.yml, including the settings that come from variables."""
    version: str = ""
    image: str = ""
    """Empty for the official image."""
    secured: bool = False
    https: bool = False
    password: Object | None = None
    """The name and key of the Secret with the password of elastic."""
    http_secret: str = ""
    transport_secret: str = ""
    service_name: str = ""
    """The headless Service, if it must be another than that of the StatefulSet."""
    plugins: list[str] = field(default_factory=list)
    secure_settings: list[str] = field(default_factory=list)
    gone: set[str] = field(default_factory=set)
    """The paths that the new node lacks."""

    @classmethod
    def of(cls, context: Context, stateful_set: Object, origin: Origin) -> SourceNodes:
        """Start the conversion of a StatefulSet."""
        rest = context.track("StatefulSet", stateful_set)
        nodes = cls(stateful_set, origin, rest, take(rest, "spec", "template", "spec"))
        nodes.pod = {"initContainers": [], "volumes": [], **nodes.pod}
        for container in nodes.containers:
            container.setdefault("env", [])
            container.setdefault("volumeMounts", [])
        return nodes

    @property
    def labels(self) -> dict[str, str]:
        """The labels of the source's pods."""
        return dict(self.stateful_set["spec"]["template"]["metadata"].get("labels") or {})

    @property
    def original(self) -> Object:
        """The node's container in the source."""
        return _node_container(self.stateful_set["spec"]["template"]["spec"])

    @property
    def variables(self) -> dict[str, str]:
        """The node's variables in the source."""
        return node_variables(self.stateful_set)

    @property
    def container(self) -> Object:
        """What remains of the node's container."""
        return _node_container(self.pod)

    @property
    def containers(self) -> list[Object]:
        """All remaining containers, including the init containers."""
        return [*self.pod["initContainers"], *self.pod["containers"]]

    @property
    def others(self) -> list[Object]:
        """The remaining containers other than the node's."""
        return [container for container in self.containers if container is not self.container]

    def take_variable(self, name: str) -> Object:
        """Remove a variable of the node, and return its last definition, which is empty if it has none."""
        found = [variable for variable in self.container["env"] if variable["name"] == name]
        self.container["env"] = [variable for variable in self.container["env"] if variable not in found]
        unread = {"env": copy.deepcopy(found)}
        discard(unread, {"env": [_VARIABLE]})
        self.rest.setdefault("env", []).extend(unread.get("env", ()))
        return found[-1] if found else {}

    def take_literal(self, name: str, default: str = "") -> str:
        """Remove a variable of the node and return its value. One with `valueFrom` stays."""
        if any(variable["name"] == name and "valueFrom" in variable for variable in self.container["env"]):
            return default
        found = self.take_variable(name)
        return str(found.get("value", "")) if found else default

    def file_at(self, path: str) -> tuple[Object, str]:
        """Return the volume that holds a file of the source's node, and the file's path in that volume."""
        mounts = [mount for mount in self.original.get("volumeMounts", ()) if is_below(path, mount["mountPath"])]
        if not mounts:
            return {}, ""
        mount = max(mounts, key=lambda found: len(found["mountPath"]))
        volumes = self.stateful_set["spec"]["template"]["spec"].get("volumes", ())
        inner = posixpath.join(mount.get("subPath", ""), posixpath.relpath(path, mount["mountPath"]))
        return next((volume for volume in volumes if volume["name"] == mount["name"]), {}), posixpath.normpath(inner)


def _node_container(pod: Object) -> Object:
    containers: list[Object] = pod["containers"]
    return next((container for container in containers if container["name"] == CONTAINER), containers[0])


def node_variables(stateful_set: Object) -> dict[str, str]:
    """Return the variables of the node's container. Those with `valueFrom` are empty."""
    container = _node_container(stateful_set["spec"]["template"]["spec"])
    return {variable["name"]: variable.get("value", "") for variable in container.get("env", ())}


def is_below(path: str, folder: str) -> bool:
    """Whether a path is this folder, or in it."""
    return f"{path}/".startswith(f"{folder.rstrip('/')}/")


def is_true(value: object) -> bool:
    """Whether a setting or a variable is on."""
    return str(value).lower() in ("true", "yes", "1")


def without_empty(fields: Object) -> Object:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value not in (None, "", [], {})}


def official_image(version: str) -> str:
    """Return Elastic's image of a version."""
    return f"{DISTRIBUTIONS['elasticsearch'].repository}:{version}"
