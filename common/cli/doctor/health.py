"""Renders the verdict of `triad status` and `triad why` on each cluster, rehearsal, user and configuration object."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.cli.doctor.findings import Check, Finding, join_first
from common.cli.doctor.survey import Namespace, Survey, Unreadable
from common.cli.features.application import Application, ClusterKind
from common.cli.features.cluster import Cluster
from common.cli.features.status import status_module
from common.cli.features.values import value
from common.cli.status.auxiliary import belongs_to
from common.cli.status.overview import Data, schedule_warnings
from common.cli.status.rehearsals import copy_data, copy_note, is_unfinished
from common.cli.status.state import BROKEN_STATES, cluster_state
from common.kube.resource import POD

HEALTH = Check("Health")
_AS_REQUESTED = ("Ready", "Hibernated", "Standby")


def check_health(namespace: Namespace) -> Iterator[Finding]:
    """Report the state and the warnings of each cluster."""
    for cluster in namespace.clusters:
        if "copy" in (copy := copy_data(cluster)):
            yield _judge_copy(cluster, copy)
            continue
        try:
            yield from judge_verdict(namespace.survey.verdict(cluster))
            yield from _check_schedules(namespace, cluster)
        except Unreadable as error:
            yield HEALTH.not_checked(f"{cluster}: {error}")


def _judge_copy(cluster: Cluster, copy: Data) -> Finding:
    """A copy that breaks is the result of its rehearsal, and no fault of the setup."""
    message = f"{cluster}: {copy_note(copy)}"
    if rehearsal := copy["copy"]["rehearsal"]:
        return HEALTH.not_checked(message, f"Run `triad why -n {cluster.namespace} rehearsal/{rehearsal}`.")
    command = f"kubectl -n {cluster.namespace} delete {cluster.kind.resource.qualified_name} {cluster.name}"
    return HEALTH.warning(message, f"Run `{command}`.")


def check_rehearsals(namespace: Namespace) -> Iterator[Finding]:
    """Report the unfinished rehearsals of the clusters. Raises Unreadable."""
    for application in namespace.survey.applications:
        kind = application.rehearsal
        names = {cluster.name for cluster in namespace.clusters if cluster.application is application}
        if kind is None or not names or not namespace.survey.serves(kind.resource):
            continue
        for found in filter(is_unfinished, namespace.all(kind.resource)):
            if value(found, str, "spec", application.cluster_field) in names:
                yield from judge_verdict(namespace.survey.verdict(Cluster(application, kind, found)))


def check_auxiliary(survey: Survey, application: Application, kind: ClusterKind) -> Iterator[Finding]:
    """Report the users or configuration objects of a kind, also in namespaces without a cluster. Raises Unreadable."""
    if not survey.serves(kind.resource):
        return
    for namespace, listed in survey.by_namespace(kind.resource, survey.scope).items():
        for resource in (Cluster(application, kind, found) for found in listed):
            cluster = next((cluster for cluster in survey.clusters if belongs_to(resource, cluster)), None)
            if survey.reference and cluster is None:
                continue
            verdict = survey.verdict(resource)
            is_hibernated = cluster is not None and cluster_state(cluster).name == "Hibernated"
            if is_hibernated and kind in application.configurations and verdict["state"] == "Progressing":
                yield replace(HEALTH.ok(f"{resource} waits for {cluster} to resume"), namespace=namespace)
            else:
                yield from (replace(finding, namespace=namespace) for finding in judge_verdict(verdict))


def judge_verdict(verdict: Data) -> Iterator[Finding]:
    """Turn the data of `triad why` into findings."""
    reference = verdict["reference"]
    state = verdict["state"]
    headline = f"{reference} is {state}"
    blockers = [] if state in _AS_REQUESTED else verdict["blockers"]
    if problems := [*blockers[:1], *verdict["causes"][:1]]:
        report = HEALTH.failed if state in BROKEN_STATES and not verdict["settled"] else HEALTH.warning
        yield report(f"{headline}: {'; '.join(map(_described, problems))}", _remedy(problems, verdict))
    elif POD.qualified_name in verdict["forbidden"]:
        yield HEALTH.not_checked(f"{headline} by its status, but you may not list {join_first(verdict['forbidden'])}")
    else:
        yield HEALTH.ok(headline)
    for warning in verdict["warnings"]:
        yield HEALTH.warning(f"{reference}: {_described(warning)}", _remedy([warning], verdict))


def _check_schedules(namespace: Namespace, cluster: Cluster) -> Iterator[Finding]:
    if cluster.kind.resource.kind not in status_module(cluster).BACKUP_KINDS:
        return
    for snapshot in namespace.all(cluster.application.snapshot):
        if value(snapshot, str, "spec", cluster.application.cluster_field) == cluster.name:
            remedy = f"Run `triad why -n {namespace.name} snapshot/{snapshot['metadata']['name']}`."
            for warning in schedule_warnings(cluster, [snapshot]):
                yield HEALTH.warning(f"{cluster}: {warning.reason}: {warning.message}", remedy)


def _described(problem: Data) -> str:
    return ": ".join(filter(None, (problem.get("reason"), problem.get("message"))))


def _remedy(problems: list[Data], verdict: Data) -> str:
    remedies = (problem["remedy"] for problem in problems if "remedy" in problem)
    return " ".join(remedies) or f"Run `triad why -n {verdict['namespace']} {verdict['reference']}`."
