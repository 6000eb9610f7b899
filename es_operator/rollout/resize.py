"""What a resize means for a node: the JVM sizes its heap and its thread pools once."""

from __future__ import annotations

import re

from common.sdk import JsonMapping
from common.sdk.resize import ResizeApplication, Setting
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.workload.names import CONTAINER

_JAVA_OPTIONS = frozenset(distribution.java_options for distribution in DISTRIBUTIONS.values())


def _restart_cause(setting: Setting, old: JsonMapping, new: JsonMapping) -> str:
    if not setting.is_memory_limit:
        return ""
    if _heap(old) != _heap(new):
        return "the heap size changes"
    return "" if _heap(new) else "the heap is sized from the memory limit, because the node set has no `heap`"


def _heap(container: JsonMapping) -> list[str]:
    options = (
        variable.get("value", "") for variable in container.get("env") or () if variable["name"] in _JAVA_OPTIONS
    )
    return re.findall(r"-Xmx\S+", " ".join(options))


RESIZE = ResizeApplication(
    container=CONTAINER,
    field="spec.nodeSets[].resources",
    restart_note=(
        "Until its next restart, a node keeps the sizes of its thread pools, and its init containers keep the "
        "earlier requests reserved."
    ),
    restart_cause=_restart_cause,
)
