"""Whether a running cluster may take the current revision of its class. Pure."""

from __future__ import annotations

from common.features.classes.api import ClassSpec
from common.resources.kind import CustomResource


def admits(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> bool:
    """Whether a cluster whose record has another revision of this valid class may take the current one."""
    return True
