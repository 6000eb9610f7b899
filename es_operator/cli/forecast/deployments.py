"""What happens to the Deployments of a simulated cluster: client nodes, Kibana and Cerebro. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import Manifest
from common.sdk.forecast import Effects, Template, Templates, is_equivalent, wording
from common.sdk.kube import DEPLOYMENT, Deployment
from es_operator.cli.forecast.templates import POD_ANNOTATIONS
from es_operator.cluster.environment import AuxiliaryObject
from es_operator.cluster.observation import Observation
from es_operator.workload.names import AUXILIARY_LABEL
from es_operator.workload.observation import Workload
from es_operator.workload.observe import parse_companion, parse_deployment


class Deployments:
    """A Deployment replaces its pods by itself. The names of new pods are not known in advance."""

    def __init__(self, templates: Templates, effects: Effects) -> None:
        self._templates = templates
        self._effects = effects
        self._applied: dict[str, Template] = {}

    def apply(self, observed: Observation, manifest: Manifest) -> Observation:
        """Return the cluster after a Deployment is applied."""
        why = self._change(manifest["metadata"]["name"], manifest["spec"]["template"])
        deployment = msgspec.json.decode(msgspec.json.encode(manifest), type=Deployment)
        if AUXILIARY_LABEL in deployment.metadata.labels:
            return self._apply_companion(observed, parse_companion(deployment), why)
        return self._apply_clients(observed, parse_deployment(deployment), why)

    def delete(self, observed: Observation, name: str) -> Observation:
        """Return the cluster after a Deployment is deleted."""
        companion = observed.companion(name)
        self._scale(name, companion.replicas if companion else 0, 0)
        self._effects.removed += [pod.name for pod in observed.pods if pod.group == name]
        return replace(
            observed,
            pods=tuple(pod for pod in observed.pods if pod.group != name),
            workloads=tuple(w for w in observed.workloads if (w.kind, w.name) != (DEPLOYMENT.kind, name)),
            auxiliary_objects=tuple(found for found in observed.auxiliary_objects if found is not companion),
        )

    def _change(self, name: str, template: Template) -> str:
        """Record a template. Return why it restarts the pods that ran before the edit; empty if it does not."""
        previous = self._applied.get(name)
        self._applied[name] = template
        unchanged = (
            self._templates.is_unchanged(name, template) if previous is None else is_equivalent(previous, template)
        )
        if unchanged or name not in self._templates.live:
            return ""
        before = previous or self._templates.desired.get(name)
        return (
            wording.TEMPLATE_CHANGES if before is None else wording.template_changes(before, template, POD_ANNOTATIONS)
        )

    def _apply_clients(self, observed: Observation, new: Workload, why: str) -> Observation:
        existing = observed.workload(new.name)
        self._scale(new.name, existing.replicas if existing else 0, new.replicas)
        pods = [pod.name for pod in observed.pods if pod.group == new.name] if why else []
        for name in pods[: new.replicas]:
            self._effects.restart(name, why, together=DEPLOYMENT.kind)
        cluster = observed.cluster
        if cluster is not None:
            nodes = (replace(n, version=str(new.version)) if n.name in pods else n for n in cluster.nodes)
            cluster = replace(cluster, nodes=tuple(nodes))
        workloads = {workload.name: workload for workload in (*observed.workloads, new)}
        return replace(observed, cluster=cluster, workloads=tuple(workloads.values()))

    def _apply_companion(self, observed: Observation, new: AuxiliaryObject, why: str) -> Observation:
        existing = observed.companion(new.name)
        self._scale(new.name, existing.replicas if existing else 0, new.replicas)
        if existing is not None and why:
            self._effects.restart(f"{new.name}-*", why, together=DEPLOYMENT.kind)
        others = (found for found in observed.auxiliary_objects if found is not existing)
        objects = sorted((*others, replace(new, uid=new.name)), key=lambda found: (found.kind, found.name))
        return replace(observed, auxiliary_objects=tuple(objects))

    def _scale(self, name: str, replicas: int, desired: int) -> None:
        self._effects.added += [f"{name}-*"] * (desired - replicas)
        self._effects.removed += [f"{name}-*"] * (replicas - desired)
