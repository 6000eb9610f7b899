"""Record on each PVC which version runs on it, so that a recreated resource without spec.version keeps that."""

from __future__ import annotations

from common.sdk import Plan, Step
from common.sdk.volumes import AnnotateClaim
from prom_operator.config.version import image_tag, parse
from prom_operator.server.defaults.versions import DATA_VERSION_ANNOTATION
from prom_operator.server.observation import Workload


def record_data_versions(observed: Workload) -> Plan:
    """Annotate the PVCs of the pods that are ready with the desired version."""
    version = image_tag(observed.spec.version or "")
    shards = (s for s in observed.active_shards if s.generation_observed and parse(s.version) == observed.version)
    pods = (pod.name for shard in shards for pod in shard.pods if pod.ready and not pod.outdated)
    in_use = set(map(observed.pvc_name, pods))
    steps = (
        Step(
            AnnotateClaim(pvc.name, pvc.uid, {DATA_VERSION_ANNOTATION: version}),
            f"Recording version {version} on PVC {pvc.name}",
            quiet=True,
        )
        for pvc in observed.claims
        if pvc.name in in_use and observed.data_versions.get(pvc.name, version) != version
    )
    return Plan(tuple(steps))
