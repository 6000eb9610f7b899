"""A pod as its processes see it, and what the fake kubelet needs from a model of those processes."""

from __future__ import annotations

from abc import ABC, abstractmethod
from base64 import b64decode
from collections.abc import Generator, Iterator
from dataclasses import dataclass, field

from common.json_types import JsonDict
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.documents import at, name_of
from common.testing.kubernetes.volumes import Volume, claims_of

Program = Generator[float, None, str]
"""A Job's process. It yields the seconds that pass, and returns its termination message or raises ProcessExit."""


class ProcessExit(Exception):
    """A process fails with this termination message."""

    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


@dataclass(eq=False)
class FakePod:
    """A pod that has been scheduled."""

    manifest: JsonDict
    """The current object."""
    ip: str
    volumes: dict[str, Volume]
    """Its PVCs and emptyDirs, by the name of the volume."""
    env: dict[str, str] = field(default_factory=dict)
    """The first container's variables from values, ConfigMaps and Secrets, as of its last start."""
    running: bool = False
    ready: bool = False
    resources: dict[str, JsonDict] = field(default_factory=dict)
    """The requests and limits in effect, by container."""

    @property
    def name(self) -> str:
        """The name of the pod."""
        return name_of(self.manifest)

    @property
    def uid(self) -> str:
        """The UID of the pod."""
        return str(self.manifest["metadata"]["uid"])

    @property
    def labels(self) -> dict[str, str]:
        """The labels of the pod."""
        return self.manifest["metadata"].get("labels") or {}

    @property
    def container(self) -> JsonDict:
        """The first container."""
        container: JsonDict = self.manifest["spec"]["containers"][0]
        return container

    @property
    def volume(self) -> Volume:
        """The volume of the first PVC, or else the one that is named `data`."""
        return self.volumes[next(iter(claims_of(self.manifest)), "data")]

    def option(self, name: str) -> str:
        """Return the value of the first container's `--name=value` or `--name value`; empty if it is absent."""
        words: list[str] = [*self.container.get("command", ()), *self.container.get("args", ())]
        for word, following in zip(words, [*words[1:], ""], strict=False):
            flag, equals, value = word.partition("=")
            if flag == f"--{name}":
                return value if equals else following
        return ""


class Processes(ABC):
    """A model of what runs in the pods."""

    @abstractmethod
    def start(self, pod: FakePod) -> None:
        """Start the process of a pod that is not a Job's. ProcessExit puts it into CrashLoopBackOff."""

    def stop(self, pod: FakePod) -> None:  # noqa: B027 - optional
        """Stop a started process, because its pod is being deleted."""

    def is_ready(self, pod: FakePod) -> bool:
        """Answer the readiness probe of a started process. Raise ProcessExit if it has crashed."""
        return True

    @abstractmethod
    def run_job(self, pod: FakePod) -> Program:
        """Run the process of a Job's pod. The generator is closed if the pod is deleted."""

    @abstractmethod
    def start_seconds(self, pod: FakePod) -> float:
        """Return the time from the scheduling of a pod to the start of its process."""


def data_of(api: Api, resource: Resource, name: str) -> dict[str, str]:
    """Return the values of a ConfigMap or Secret as text. One that does not exist has none."""
    data = at(api.get(resource, name), "data") or {}
    if resource == SECRET:
        return {key: b64decode(value).decode(errors="replace") for key, value in data.items()}
    return dict(data)


_KINDS = {"secret": SECRET, "configMap": CONFIG_MAP}


def environment(api: Api, container: JsonDict) -> dict[str, str]:
    """Resolve the variables of a container, apart from those of the downward API."""
    env: dict[str, str] = {}
    for source in container.get("envFrom", ()):
        for kind, resource in _KINDS.items():
            env |= data_of(api, resource, at(source, f"{kind}Ref", "name"))
    for variable in container.get("env", ()):
        if "value" in variable:
            env[variable["name"]] = variable["value"]
        for kind, resource in _KINDS.items():
            reference = at(variable, "valueFrom", f"{kind}KeyRef")
            if reference and reference["key"] in (data := data_of(api, resource, reference["name"])):
                env[variable["name"]] = data[reference["key"]]
    return env


def missing_reference(api: Api, pod: JsonDict, *, is_mounted: bool = False) -> tuple[str, str] | None:
    """Return the kubelet's reason and message if a pod needs a Secret, ConfigMap or key that does not exist."""
    for reason, resource, reference in _references(pod["spec"]):
        if not reference or reference.get("optional") or (is_mounted and reason == "ContainerCreating"):
            continue
        name = reference.get("secretName") or reference["name"]
        found = api.get(resource, name)
        if found is None:
            return reason, f'{resource.kind.lower()} "{name}" not found'
        for key in (item["key"] for item in reference.get("items") or [reference] if "key" in item):
            if at(found, "data", key) is None and at(found, "binaryData", key) is None:
                return reason, f"couldn't find key {key} in {resource.kind} {name}"
    return None


def _references(spec: JsonDict) -> Iterator[tuple[str, Resource, JsonDict | None]]:
    for kind, resource in _KINDS.items():
        for volume in spec.get("volumes", ()):
            for source in at(volume, "projected", "sources") or [volume]:
                yield "ContainerCreating", resource, source.get(kind)
        for container in (*spec.get("initContainers", ()), *spec["containers"]):
            for source in container.get("envFrom", ()):
                yield "CreateContainerConfigError", resource, source.get(f"{kind}Ref")
            for variable in container.get("env", ()):
                yield "CreateContainerConfigError", resource, at(variable, "valueFrom", f"{kind}KeyRef")
