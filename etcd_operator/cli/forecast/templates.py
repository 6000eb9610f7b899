"""The pod templates of a cluster before an edit."""

from __future__ import annotations

import msgspec

from common.sdk import POD, STATEFUL_SET, World
from common.sdk.forecast import Template, Templates
from common.sdk.kube import read_revisions
from etcd_operator.cluster.observation import Observation
from etcd_operator.tls.objects import TRUST_ANNOTATION
from etcd_operator.workload.objects import ClusterObjects


def deployed_template(baseline: Observation) -> Template | None:
    """Build the pod template in effect from the spec that it came from."""
    release = baseline.template_release
    stateful_set = baseline.stateful_set
    if release is None or baseline.record is None:
        return None
    template: Template = ClusterObjects(baseline, baseline.record, 0, *release).stateful_set()["spec"]["template"]
    if stateful_set is None or baseline.tls.trust in ("", stateful_set.trust):
        return template
    # A Secret with other CAs was applied, and the operator has not reacted, as during a pause.
    metadata = template["metadata"]
    annotations = {**metadata.get("annotations", {}), TRUST_ANNOTATION: stateful_set.trust}
    return {**template, "metadata": {**metadata, "annotations": annotations}}


async def read_templates(baseline: Observation, world: World) -> Templates:
    """Read the stored templates only during a rollout, which an edit may revert."""
    key = baseline.key
    deployed = deployed_template(baseline)
    desired = {} if deployed is None else {key.name: deployed}
    outdated = {pod.name for pod in baseline.pods if pod.outdated}
    if not outdated:
        return Templates(desired=desired)
    names = {pod.metadata.name: pod.revision for pod in world.owned(key, POD) if pod.metadata.name in outdated}
    revisions = await read_revisions(world.lookup, key.namespace, names.values())
    return Templates(
        desired=desired,
        live={key.name: msgspec.json.decode(world.owned(key, STATEFUL_SET)[0].spec)["template"]},
        earlier={pod: revisions[name] for pod, name in names.items() if name in revisions},
    )
