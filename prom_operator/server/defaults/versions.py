"""The versions of a resource whose spec names none. Defaults are for new servers; others keep what they run. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.sdk import Version
from common.sdk.resources import prom_keys
from prom_operator.config.version import image_tag, parse

VERSIONS_ANNOTATION = prom_keys.RUNNING_VERSIONS
"""Resource annotation, such as `prometheus=v3.14.0,thanos-sidecar=v0.42.5`: the versions that the spec leaves out.

It outlives the StatefulSets and pods, and is part of an exported resource.
"""
DATA_VERSION_ANNOTATION = prom_keys.DATA_VERSION
SIDECAR = "thanos-sidecar"
DEFAULTS_OF_0_1_0 = {"prometheus": "v3.5.0", "alertmanager": "v0.28.1", "thanos-ruler": "v0.39.2", SIDECAR: "v0.39.2"}
"""By container name."""


class Evidence(Struct, frozen=True, kw_only=True):
    """What is known about the version of one container."""

    templates: Sequence[str] = ()
    """The versions in the StatefulSets."""
    orphans: Sequence[str] = ()
    """The versions of the pods whose StatefulSet is being recreated."""
    recorded: str = ""
    previous: str = ""
    """The version in the last accepted spec, or the default of the earlier release that last reconciled it."""
    volumes: Sequence[str] = ()
    """The versions that last ran on the PVCs, which outlive the resource."""
    overridden: bool = False
    """The spec names the image, whose tag therefore does not follow the version."""


def choose(evidence: Evidence, default: str) -> str:
    """Return the version to keep, or `default` if the container has never run.

    The StatefulSets overrule the record, because another operator may have changed them. During a rollout they
    disagree or are incomplete, and the record keeps the choice from changing halfway.
    """
    recorded = image_tag(evidence.recorded) if parse(evidence.recorded) is not None else ""
    contradicted = evidence.templates and recorded not in evidence.templates
    if recorded and (not contradicted or evidence.orphans or evidence.overridden):
        return recorded
    running = (*evidence.templates, *evidence.orphans)
    return _newest(running) or evidence.previous or _newest(evidence.volumes) or default


def _newest(versions: Sequence[str]) -> str:
    return max(versions, key=lambda text: parse(text) or Version(0, 0, 0), default="")


def container_version(image: str, declared: str) -> str:
    """Return the version of a container, or "" if it is unknown.

    `declared` is the version that an operator generated the container for. The tag can add a suffix, such as -rc.0.
    """
    tag = image.partition("@")[0].rpartition("/")[2].partition(":")[2]
    version = parse(declared)
    if parse(tag) is not None and version in (None, parse(tag)):
        return image_tag(tag)
    return "" if version is None else image_tag(declared)


def read_record(text: str) -> dict[str, str]:
    """Return the versions in the annotation, by container name."""
    return {name: version for name, _, version in (item.partition("=") for item in text.split(","))}


def write_record(versions: dict[str, str]) -> str:
    """Return the value of the annotation."""
    return ",".join(f"{name}={version}" for name, version in versions.items())
