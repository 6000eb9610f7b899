"""The pod templates of a cluster before an edit."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.engine.forecast.templates import Template, is_equivalent, is_stored_as
from common.kube.revisions import read_revisions
from common.sdk import POD, STATEFUL_SET, World
from etcd_operator.objects.cluster import ClusterObjects
from etcd_operator.objects.tls import TRUST_ANNOTATION
from etcd_operator.observation.cluster import Observation


class Templates(Struct, frozen=True):
    """What is known about the templates that the pods were created from."""

    deployed: Template | None = None
    """The one in effect, as this process builds it: without the operator's mirror and the API server's defaults."""
    stored: Template | None = None
    """The same one, as the API server stores it."""
    earlier: Mapping[str, Template] = {}
    """By outdated pod, its stored template."""
    resized: Mapping[str, Template] = {}
    """By pod, the edited template that it gets without a restart."""

    def is_reverted_to(self, pod: str, template: Template) -> bool:
        """Whether a template is the one that an outdated pod already has."""
        if self.deployed is None or self.stored is None or pod not in self.earlier:
            return False
        changed = not is_equivalent(template, self.deployed)
        return changed and is_stored_as(template, self.earlier[pod], example=(self.deployed, self.stored))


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
    outdated = {pod.name for pod in baseline.pods if pod.outdated}
    if not outdated:
        return Templates(deployed_template(baseline))
    names = {pod.metadata.name: pod.revision for pod in world.owned(key, POD) if pod.metadata.name in outdated}
    revisions = await read_revisions(world.lookup, key.namespace, names.values())
    return Templates(
        deployed_template(baseline),
        msgspec.json.decode(world.owned(key, STATEFUL_SET)[0].spec)["template"],
        {pod: revisions[name] for pod, name in names.items() if name in revisions},
    )
