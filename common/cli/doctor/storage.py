"""Checks StorageClasses, PVCs and quotas.

A namespace's users usually cannot read StorageClasses. Admission still tells them the default class and whether a PVC
can be expanded, in the answers to dry runs.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from common.cli.doctor.findings import Check, Finding, count, join_first
from common.cli.doctor.survey import Namespace, Unreadable, all_fields, explain, is_finished, name_of
from common.kube.errors import ApiError
from common.kube.quantity import parse_quantity, to_bytes
from common.kube.resource import JOB, PVC, RESOURCE_QUOTA, STATEFUL_SET, STORAGE_CLASS
from common.text import epoch

if TYPE_CHECKING:
    from common.cli.api import Object

STORAGE = Check("Storage")
QUOTAS = Check("Quotas")
PROVISIONING_SECONDS = 300
DEFAULT_ANNOTATIONS = (
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
)
NOT_EXPANDABLE = "must support resize"  # in the denial of the PersistentVolumeClaimResize admission plugin
_CHOOSE = "Set storageClassName to an existing StorageClass, or ask an administrator to create this one."


def check_storage(namespace: Namespace) -> Iterator[Finding]:
    """Check the classes that clusters use or would get, and their PVCs."""
    claims = namespace.owned(PVC)
    named = {
        v for c in namespace.clusters for k, v in all_fields(c.spec) if k == "storageClassName" and isinstance(v, str)
    }
    used = sorted({*named, *map(_class_of, claims)} - {""})
    wants_default = not namespace.clusters or any("storageClassName" not in claim["spec"] for claim in claims)
    try:
        classes = namespace.survey.by_namespace(STORAGE_CLASS, None).get("", [])
    except Unreadable as error:
        if wants_default:
            yield _probe_default(namespace)
        yield from (_probe_class(namespace, name, claims, str(error)) for name in used)
    else:
        if wants_default:
            default = default_class(classes)
            used = sorted({*used, default} - {""})
            yield _judge_default(default)
        yield from (judge_class(name, classes, claims) for name in used)
    yield from judge_claims([(c, namespace.events_of(c)) for c in claims], namespace.survey.api.now())


def default_class(classes: Sequence[Object]) -> str:
    """Return the name of the default class, which is the newest if several are marked, or an empty string."""
    metadata = (found["metadata"] for found in classes)
    marked = [m for m in metadata if any(m.get("annotations", {}).get(key) == "true" for key in DEFAULT_ANNOTATIONS)]
    return str(max(marked, key=lambda m: m["creationTimestamp"])["name"]) if marked else ""


def _judge_default(name: str) -> Finding:
    if name:
        return STORAGE.ok(f"The default StorageClass is {name}")
    remedy = "Set storageClassName in each cluster, or ask an administrator to mark a default."
    return STORAGE.warning("There is no default StorageClass", remedy)


def judge_class(name: str, classes: Sequence[Object], claims: Sequence[Object]) -> Finding:
    """Judge a class that is in use."""
    found = next((candidate for candidate in classes if name_of(candidate) == name), None)
    if found is not None:
        return _judge_expansion(name, allowed=bool(found.get("allowVolumeExpansion")))
    phases = {_phase(claim) for claim in claims if _class_of(claim) == name}
    if phases == {"Bound"}:  # manually created volumes need no class object
        return STORAGE.warning(f"StorageClass {name} does not exist, so no new volume can be provisioned", _CHOOSE)
    existing = join_first(map(name_of, classes)) or "none"
    return STORAGE.failed(f"StorageClass {name} does not exist (existing: {existing})", _CHOOSE)


def _judge_expansion(name: str, *, allowed: bool) -> Finding:
    if allowed:
        return STORAGE.ok(f"StorageClass {name} allows volume expansion")
    remedy = "Choose sizes with room to grow, or ask an administrator to set allowVolumeExpansion."
    return STORAGE.warning(f"StorageClass {name} does not allow volume expansion", remedy)


def _probe_default(namespace: Namespace) -> Finding:
    claim = {
        "apiVersion": PVC.api_version,
        "kind": PVC.kind,
        "metadata": {"generateName": "triad-doctor-", "namespace": namespace.name},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    }
    try:
        return _judge_default(_class_of(namespace.survey.api.create(PVC, claim, dry_run=True)))
    except ApiError as error:
        return STORAGE.not_checked(f"The default StorageClass: {explain(error, 'create a PVC in a dry run')}")


def _probe_class(namespace: Namespace, name: str, claims: Sequence[Object], reason: str) -> Finding:
    bound = next((claim for claim in claims if _class_of(claim) == name and _phase(claim) == "Bound"), None)
    if bound is None:
        return STORAGE.not_checked(f"StorageClass {name} has no bound PVC. {reason}")
    larger = {"spec": {"resources": {"requests": {"storage": str(_requested(bound) + (1 << 20))}}}}
    try:
        namespace.survey.api.patch(PVC, namespace.name, name_of(bound), larger, dry_run=True)
    except ApiError as error:
        if NOT_EXPANDABLE in error.message:
            return _judge_expansion(name, allowed=False)
        return STORAGE.not_checked(f"Expansion in StorageClass {name}: {explain(error, 'expand a PVC in a dry run')}")
    return _judge_expansion(name, allowed=True)


def judge_claims(claims: Sequence[tuple[Object, Sequence[Object]]], now: float) -> Iterator[Finding]:
    """Judge PVCs by their status and their events, newest first. Those with the same problem share a finding."""
    problems = defaultdict(list)
    bound = 0
    for claim, events in claims:
        if problem := _problem(claim, events, now):
            problems[problem].append(name_of(claim))
        else:
            bound += 1
    for (failed, message, remedy), names in problems.items():
        yield (STORAGE.failed if failed else STORAGE.warning)(f"PVC {join_first(names)}: {message}", remedy)
    if bound or not claims:
        yield STORAGE.ok(f"{count(bound, 'PVC')} bound" if claims else "No PVC is in use")


def _problem(claim: Object, events: Sequence[Object], now: float) -> tuple[bool, str, str] | None:
    """Return whether it is a failure, the message and the remedy."""
    errors = [event for event in events if event.get("type") == "Warning" or event.get("reason") == "FailedBinding"]
    detail = "".join(f": {event.get('message', '')}" for event in (errors or events)[:1])
    namespace = claim["metadata"]["namespace"]
    driver = "Ask an administrator to check the storage driver."
    if _phase(claim) == "Lost":
        return True, "the volume is lost", "Restore the PersistentVolume, or see the application's failure modes."
    if _phase(claim) == "Bound":
        capacity = to_bytes(claim["status"].get("capacity", {}).get("storage", 0))
        return (False, f"expansion has not finished{detail}", driver) if capacity < _requested(claim) else None
    if not errors and events and events[0].get("reason") in ("WaitForFirstConsumer", "WaitForPodScheduled"):
        remedy = f"If this lasts, run `kubectl -n {namespace} describe pod` for the reason."
        return False, "Pending until a pod is scheduled", remedy
    if not errors and now - epoch(claim["metadata"]["creationTimestamp"]) < PROVISIONING_SECONDS:
        return False, f"Pending{detail}", f"Run triad doctor -n {namespace} again in a few minutes."
    unknown_class = "not found" in detail or not _class_of(claim)
    return True, f"Pending{detail}", _CHOOSE if unknown_class else driver


def _class_of(claim: Object) -> str:
    return str(claim["spec"].get("storageClassName") or "")


def _phase(claim: Object) -> str:
    return str(claim.get("status", {}).get("phase", "Pending"))


def _requested(claim: Object) -> int:
    return to_bytes(claim["spec"]["resources"]["requests"]["storage"])


def check_quotas(namespace: Namespace) -> Iterator[Finding]:
    """Report quotas that are used up, and workloads that one keeps from creating a pod or a PVC."""
    remedy = "Free resources in the namespace, or ask an administrator to raise the quota."
    quotas = namespace.all(RESOURCE_QUOTA)
    findings = []
    for quota in quotas:
        hard, used = (quota.get("status", {}).get(field, {}) for field in ("hard", "used"))
        if not hard and quota["spec"].get("hard"):
            findings.append(QUOTAS.not_checked(f"ResourceQuota {name_of(quota)} has no status yet", "Try again."))
        # A limit of 0 forbids something, such as load balancers, and matters only if a workload asks for it.
        if full := [
            f"{k} {used[k]}/{v}" for k, v in hard.items() if 0 < parse_quantity(v) <= parse_quantity(used.get(k, 0))
        ]:
            findings.append(QUOTAS.warning(f"ResourceQuota {name_of(quota)} is used up: {join_first(full)}", remedy))
    short = [s for s in namespace.owned(STATEFUL_SET) if s["status"].get("replicas", 0) < s["spec"]["replicas"]]
    idle = [job for job in namespace.owned(JOB) if not is_finished(job) and not job["status"].get("active")]
    for workload in (*short, *idle) if quotas else ():
        events = namespace.events_of(workload)
        refusals = [e["message"] for e in events if e.get("reason") == "FailedCreate"]
        if refusals and "quota" in refusals[0]:
            findings.append(QUOTAS.failed(f"{workload['kind']} {name_of(workload)}: {refusals[0]}", remedy))
    yield from findings or [QUOTAS.ok("No ResourceQuota is used up" if quotas else "There is no ResourceQuota")]
