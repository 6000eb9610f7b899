"""Plans and observations for tests of rules, without a cluster."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from tempfile import NamedTemporaryFile

import msgspec
from msgspec.structs import replace

from common.certificates.observation import ObservedCA, ObservedCertificate, ObservedCertificates
from common.control.offline import load_world
from common.control.operator import Operator
from common.control.plan import Manifest, Plan
from common.control.planner import compute_plan, with_plain_status
from common.kube.objects import ObjectMeta
from common.kube.quantity import to_bytes
from common.operations.settings import read_operations
from common.replicated import objects
from common.replicated.analyze import analyze
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, AppSpecT, ClusterObservation, FactsT, Member, Workload
from common.replicated.observe import with_problems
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


def observe_example(
    application: ReplicatedApplication[AppSpecT, FactsT],
    spec: AppSpecT,
    facts: Sequence[FactsT | None],
    state: Mapping[str, str] | None = None,
    deployed: AppSpecT | None = None,
) -> ClusterObservation[AppSpecT, FactsT]:
    """Describe a running cluster `db`, whose members answer with `facts`. None is a member that is down.

    Its pods and PVCs were created from `deployed`, which defaults to `spec`. The time is 2026-01-01T00:00:00Z.
    """
    app, before = application, deployed or spec
    meta = ObjectMeta(name="db", namespace="default", uid="db")
    resource = CustomResource(metadata=meta, kind=app.kind, spec=spec, status={})
    observed: ClusterObservation[AppSpecT, FactsT] = ClusterObservation(
        resource=resource,
        now=NOW,
        state={BOOTSTRAP: "", **(state or {})},
        state_version="1",
        operations=read_operations(resource, (), NOW),
    )
    desired = objects.desired_certificates(observed.key)
    leaf = ObservedCertificate(not_before=NOW, not_after=NOW + desired.life, issuer="ca", trust="1")
    leaves = {part: replace(leaf, subject=subject.digest) for part, subject in desired.subjects.items()}
    ca = ObservedCA(key_id="ca", trusted=("ca",), trust=1, not_before=NOW, not_after=NOW + 10 * desired.life)
    observed = replace(observed, certificates=ObservedCertificates(authority=ca, leaves=leaves))
    annotations = objects.pod_annotations(app, replace(observed, resource=replace(resource, spec=before)))
    size, storage_class = to_bytes(before.storage.size), before.storage.storage_class_name or ""
    members = tuple(
        Member(
            name=(name := f"db-{ordinal}"),
            pod=replace(meta, name=name, uid=name, annotations=annotations),
            ready=answer is not None,
            pvc=ObservedPVC(name=f"data-{name}", uid=name, requested=size, capacity=size, storage_class=storage_class),
            facts=answer,
            problem="is not ready" * (answer is None),
        )
        for ordinal, answer in enumerate(facts)
    )
    applied = objects.stateful_set(app, observed, len(facts))["metadata"]["annotations"]
    workload = Workload(metadata=replace(meta, annotations=applied), replicas=len(facts))
    return with_problems(app, replace(observed, members=members, workload=workload))


def plan_example(
    application: ReplicatedApplication[AppSpecT, FactsT], observed: ClusterObservation[AppSpecT, FactsT]
) -> Plan:
    """Run the core's rules and the application's. The steps that apply the cluster's objects are omitted."""
    plan = with_plain_status(analyze(application, observed))
    return replace(plan, steps=tuple(step for step in plan.steps if step.why != objects.APPLYING))
