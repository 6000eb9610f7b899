"""One StatefulSet of a source, and what its tool knows about it beyond the pod template."""

from __future__ import annotations

import base64
from collections.abc import Callable
from dataclasses import dataclass, field

import yaml

from common.cli.api import Api, Object
from common.cli.migration import Migration
from common.sdk import CONFIG_MAP, SECRET
from es_operator.observation.settings import flatten_settings
from es_operator.observation.takeover import Origin


@dataclass
class Context:
    """The namespace of the source, and the result so far."""

    api: Api
    namespace: str
    result: Migration = field(default_factory=Migration)

    def secret(self, name: str) -> dict[str, bytes]:
        """Return the data of a Secret, which is empty if it does not exist."""
        found = self.api.get(SECRET, self.namespace, name) or {}
        return {key: base64.b64decode(value) for key, value in (found.get("data") or {}).items()}

    def block(self, message: str) -> None:
        """Record what the user has to add to the manifest."""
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
    origin: Origin
    name: str = ""
    """The name of the node set."""
    settings: dict[str, object] = field(default_factory=dict)
    """The flattened elasticsearch.yml, including the settings that come from variables."""
    version: str = ""
    image: str = ""
    """Empty for the official image."""
    heap: str = ""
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
    is_own_variable: Callable[[str], bool] = lambda name: False
    """Whether the tool added this variable for its own use. Likewise for volumes and init containers."""
    is_own_volume: Callable[[str], bool] = lambda name: False
    is_own_container: Callable[[str], bool] = lambda name: False

    @property
    def pod(self) -> Object:
        """The spec of the pod template."""
        return dict(self.stateful_set["spec"]["template"]["spec"])

    @property
    def labels(self) -> dict[str, str]:
        """The labels of the pods."""
        return dict(self.stateful_set["spec"]["template"]["metadata"].get("labels") or {})

    @property
    def container(self) -> Object:
        """The container of the node."""
        containers = self.pod["containers"]
        return dict(next((c for c in containers if c["name"] == "elasticsearch"), containers[0]))

    @property
    def variables(self) -> dict[str, str]:
        """The container's variables that have literal values."""
        return {v["name"]: v.get("value", "") for v in self.container.get("env", ()) if "valueFrom" not in v}

    def secret_key(self, variable: str) -> Object | None:
        """Return the name and key of the Secret from which a variable is set."""
        sources = (v.get("valueFrom", {}) for v in self.container.get("env", ()) if v["name"] == variable)
        found = next((source.get("secretKeyRef") for source in sources), None)
        return {"name": found["name"], "key": found["key"]} if found else None

    def volume_at(self, path: str) -> Object:
        """Return the volume that holds a file of the container."""
        mounts = [
            m for m in self.container.get("volumeMounts", ()) if f"{path}/".startswith(f"{m['mountPath'].rstrip('/')}/")
        ]
        name = max(mounts, key=lambda mount: len(mount["mountPath"]))["name"] if mounts else None
        return next((volume for volume in self.pod.get("volumes", ()) if volume["name"] == name), {})

    def mounted_settings(self, context: Context) -> dict[str, object]:
        """Return the settings in the ConfigMaps that are mounted as elasticsearch.yml, or as an addition to it."""
        settings: dict[str, object] = {}
        for mount in (m for m in self.container.get("volumeMounts", ()) if is_settings_file(m)):
            name = self.volume_at(mount["mountPath"]).get("configMap", {}).get("name")
            found = context.api.get(CONFIG_MAP, context.namespace, name) if name else None
            try:
                parsed = yaml.safe_load((found or {})["data"][mount["subPath"]]) or {}
                settings |= flatten_settings(parsed)
            except (KeyError, AttributeError, yaml.YAMLError):
                context.block(f"{mount['mountPath']} is not YAML in a ConfigMap. Add its settings to config.")
        return settings


def is_settings_file(mount: Object) -> bool:
    """Whether a volume mount is elasticsearch.yml, or Bitnami's my_elasticsearch.yml."""
    return str(mount["mountPath"]).endswith("elasticsearch.yml")


def is_true(value: object) -> bool:
    """Whether a setting or a variable is on."""
    return str(value).lower() in ("true", "yes")
