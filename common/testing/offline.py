"""Plans and observations for tests of rules, without a cluster."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from tempfile import NamedTemporaryFile

import msgspec
from msgspec.structs import replace

from common.control.commands.offline import load_world
from common.control.operator import Operator
from common.control.plan import Manifest, Plan
from common.control.reconcile.planner import compute_plan, with_plain_status
from common.features.certificates.observation import ObservedCA, ObservedCertificate, ObservedCertificates
from common.kube.objects import ObjectMeta
from common.kube.quantity import to_bytes
from common.operations.settings import read_operations
from common.replicated import objects, volume_record
from common.replicated.analyze import analyze
from common.replicated.api import ClusterSpec
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation, Member, Workload
from common.replicated.observe import with_problems
from common.replicated.operations import derive_gate
from common.resources.kind import CustomResource
from common.workload.pvc import ObservedPVC

NOW = 1_767_225_600.0  # 2026-01-01T00:00:00Z, a Thursday


def plan_manifests(operator: Operator, resource: Manifest, *existing: Manifest) -> Plan:
    """Return the plan for a resource in a cluster that has only these objects. `World.offline` is True."""
    with NamedTemporaryFile(suffix=".json") as file:
        file.write(msgspec.json.encode({"apiVersion": "v1", "kind": "List", "items": [resource, *existing]}))
        file.flush()
        world, keys = load_world(operator, [file.name])
    if not keys or (found := world.custom[keys[0].kind].get(keys[0].namespace, keys[0].name)) is None:
        raise ValueError(f"{operator.name} does not reconcile the kind {resource.get('kind')}")
    return asyncio.run(compute_plan(operator, keys[0], found, world))


def observe_example[AppSpecT: ClusterSpec, FactsT](
    application: ReplicatedApplication[AppSpecT, FactsT],
    spec: AppSpecT,
    facts: Sequence[FactsT | None],
    state: Mapping[str, str] | None = None,
    deployed: AppSpecT | None = None,
) -> ClusterObservation[AppSpecT, FactsT]:
    """Describe a running cluster `db`, whose members answer with `facts`. None is a member that is down.

    Its pods and PVCs were created from `deployed`, which defaults to `spec`. The time is 2026-01-01T00:00:00Z.
    """
    app = application
    before = deployed or spec
    meta = ObjectMeta(name="db", namespace="default", uid="db")
    status = {"conditions": [{"type": "Available", "status": "True", "reason": "Serving"}]}
    resource = CustomResource(metadata=meta, kind=app.kind, spec=spec, status=status)
    observed: ClusterObservation[AppSpecT, FactsT] = ClusterObservation(
        resource=resource,
        now=NOW,
        state={BOOTSTRAP: "", **(state or {})},
        state_version="1",
        operations=read_operations(resource, (), NOW),
    )
    desired = objects.desired_certificates(observed.key)
    leaf = ObservedCertificate(not_before=NOW, not_after=NOW + desired.lifetime_seconds, issuer="ca", trust="1")
    leaves = {part: replace(leaf, subject=subject.digest) for part, subject in desired.subjects.items()}
    ca = ObservedCA(
        key_id="ca", trusted=("ca",), trust=1, not_before=NOW, not_after=NOW + 10 * desired.lifetime_seconds
    )
    observed = replace(observed, certificates=ObservedCertificates(authority=ca, leaves=leaves))
    earlier = replace(observed, resource=replace(resource, spec=before))
    annotations = objects.pod_annotations(app, earlier)
    size = to_bytes(before.storage.size)
    storage_class = before.storage.storage_class_name or ""
    members = tuple(
        Member(
            name=(name := f"db-{ordinal}"),
            pod=replace(meta, name=name, uid=name, annotations=annotations),
            ready=answer is not None,
            pvc=ObservedPVC(name=f"data-{name}", uid=name, requested=size, capacity=size, storage_class=storage_class),
            facts=answer,
            problem="is not ready" if answer is None else "",
            version=objects.desired_version(app, earlier),
        )
        for ordinal, answer in enumerate(facts)
    )
    edited = replace(observed, members=members, workload=_workload(app, earlier, len(facts)))
    if (move := volume_record.planned(edited)).move is not None:
        edited = replace(edited, state={volume_record.KEY: move.encode(), **observed.state})
    observed = with_problems(app, replace(edited, workload=_workload(app, observed, len(facts))))
    return replace(observed, gate=derive_gate(app, observed))


def _workload(app: ReplicatedApplication, observed: ClusterObservation, replicas: int) -> Workload:
    annotations = objects.stateful_set(app, observed, replicas)["metadata"]["annotations"]
    return Workload(metadata=replace(observed.resource.metadata, annotations=annotations), replicas=replicas)


def plan_example[AppSpecT: ClusterSpec, FactsT](
    application: ReplicatedApplication[AppSpecT, FactsT], observed: ClusterObservation[AppSpecT, FactsT]
) -> Plan:
    """Run the core's rules and the application's. The steps that apply the cluster's objects are omitted."""
    plan = with_plain_status(analyze(application, observed))
    return replace(plan, steps=tuple(step for step in plan.steps if step.why != objects.APPLYING))
