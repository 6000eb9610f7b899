"""The edit that restarts the members of an etcd cluster."""

from __future__ import annotations

from common.cli.clusters import Cluster
from common.cli.editing import RESTARTED_AT


def restart_patch(cluster: Cluster, time: str) -> dict[str, object]:
    """Annotate the pods. The oldest kind can only label them, and a label value cannot contain a colon."""
    annotations = {"annotations": {RESTARTED_AT: time}}
    patches: dict[str, dict[str, object]] = {
        "v1": {"podTemplate": {"metadata": annotations}},
        "v1beta2": {"pod": annotations},
        "v1beta1": {"pod": {"labels": {"triad.dev/restarted-at": time.replace(":", "")}}},
    }
    return patches[cluster.kind.resource.version]
