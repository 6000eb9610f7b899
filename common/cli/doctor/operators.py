"""Checks the Kubernetes version, the served kinds, and whether each operator runs and reconciles."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from common.cli.doctor.findings import Check, Finding, count, join_first
from common.cli.doctor.permissions import Account
from common.cli.doctor.survey import Survey, Unreadable, clusters_of, name_of
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.status.causes import Cause, Events, edit_time, pod_causes
from common.cli.status.liveness import is_held
from common.cli.units import format_duration
from common.kube.resource import CORE_EVENT, DEPLOYMENT, LEASE, POD
from common.text import epoch
from common.workload.installation import lease_name
from common.workload.names import APPLICATION_LABEL
from common.workload.pod_template import as_mappings

if TYPE_CHECKING:
    from common.cli.api import Object

KUBERNETES = Check("Kubernetes")
KINDS = Check("Kinds")
OPERATORS = Check("Operators")
OLDEST_KUBERNETES = (1, 30)
RECONCILE_SECONDS = 60
"""How long an operator may take to acknowledge an edit. This covers the election of a new leader."""
INSTALL = "Install the operator as in docs/installation.md. It creates its CRDs when it starts."


@dataclass(frozen=True)
class Installation:
    """The Deployment of an operator."""

    application: Application
    deployment: Object
    container: Object

    @property
    def namespace(self) -> str:
        """The namespace in which it runs."""
        return str(self.deployment["metadata"]["namespace"])

    @property
    def account(self) -> Account:
        """Its ServiceAccount."""
        return Account(self.namespace, self.deployment["spec"]["template"]["spec"].get("serviceAccountName", "default"))

    @property
    def elects_leader(self) -> bool:
        """Whether it holds a Lease."""
        return "--leader-elect" in self.container["args"]

    @property
    def watched(self) -> list[str] | None:
        """The namespaces that it watches. None means all, or that the Prometheus operator's own flags decide."""
        arguments = " ".join(self.container["args"])
        if named := re.search(r"--namespace[= ](\S+)", arguments):
            return None if "$" in named[1] else named[1].split(",")
        variables = " ".join(variable["name"] for variable in self.container.get("env", ()))
        return None if "namespaces" in f"{arguments} {variables}".lower() else [self.namespace]

    def watches(self, namespace: str | None) -> bool:
        """Whether it may be responsible for a namespace. None means any."""
        return namespace is None or self.watched is None or namespace in self.watched

    def __str__(self) -> str:
        return f"Deployment {self.namespace}/{name_of(self.deployment)}"


def deployment_name(application: Application) -> str:
    """Return the name of the operator's Deployment and ServiceAccount in the manifests and the chart."""
    return application.package.replace("_", "-")


def installations(survey: Survey, application: Application) -> list[Installation]:
    """Find an operator's Deployments in all namespaces, or else in the user's. Raises Unreadable."""

    def find(scope: str | None) -> list[Installation]:
        listed = survey.by_namespace(DEPLOYMENT, scope, f"{APPLICATION_LABEL}={deployment_name(application)}")
        return [
            Installation(application, deployment, container)
            for deployments in listed.values()
            for deployment in deployments
            for container in deployment["spec"]["template"]["spec"]["containers"]
            if application.package in container.get("args", ())  # other projects have an etcd-operator too
        ]

    try:
        return find(None)
    except Unreadable as error:
        with suppress(Unreadable):
            if own := find(survey.scope):
                return own
        raise Unreadable(f"{error} in other namespaces") from None


def installed(survey: Survey) -> list[Application]:
    """Return the applications of which any kind of cluster is served."""
    return [a for a in survey.applications if any(survey.serves(kind.resource) for kind in a.clusters)]


def check_kubernetes(survey: Survey) -> Iterator[Finding]:
    """Check the version of the API server."""
    yield judge_version(survey.api.json("GET", "/version")["gitVersion"])


def judge_version(version: str) -> Finding:
    """Judge a version such as `v1.31.2-eks-7f9249a`."""
    oldest = ".".join(map(str, OLDEST_KUBERNETES))
    if not (found := re.match(r"v?(\d+)\.(\d+)", version)):
        return KUBERNETES.not_checked(f"Cannot parse version {version}", f"Make sure that it is {oldest} or later.")
    if (int(found[1]), int(found[2])) < OLDEST_KUBERNETES:
        return KUBERNETES.failed(f"{version} is not supported", f"Upgrade Kubernetes to {oldest} or later.")
    return KUBERNETES.ok(version)


def check_kinds(survey: Survey) -> Iterator[Finding]:
    """Check which kinds of each operator are served. Operators are optional, as long as there is one."""
    present = installed(survey)
    complete = []
    for application in survey.applications:
        if application not in present:
            report = KINDS.warning if present else KINDS.failed
            yield report(f"No {application.title} kind is served", INSTALL)
            continue
        operator = application.operator()
        # The operators read only the storage version, and another project's CRD need not serve the others.
        kinds = (kind.resource for kind in (*operator.kinds, *operator.dependents) if kind.served and kind.storage)
        if missing := [resource.qualified_name for resource in kinds if not survey.serves(resource)]:
            remedy = (
                f"Restart the operator, or run `python -m {application.package} crds | kubectl create -f -`. "
                "Both add the missing CRDs and leave those of other projects unchanged."
            )
            yield KINDS.warning(f"Not served for {application.title}: {join_first(missing)}", remedy)
        else:
            complete.append(application.title)
    if complete:
        yield KINDS.ok(f"All kinds are served for {join_first(complete)}")
    if survey.unlisted:
        remedy = "Ask an administrator to install the user roles, and for the edit role."
        yield KINDS.not_checked(
            f"You may not list {join_first(survey.unlisted)}, so their clusters are skipped", remedy
        )


def check_operators(survey: Survey) -> Iterator[Finding]:
    """Check the Deployments and Leases where they are readable, and the evidence in the statuses."""
    hidden = set()
    for application in installed(survey):
        try:
            yield from _check_installations(survey, application)
        except Unreadable as error:
            hidden.add(str(error))
            if defaults := survey.job_defaults.get(application):
                yield OPERATORS.ok(f"{deployment_name(application)} installed its CRDs from {defaults.image}")
    yield from (OPERATORS.not_checked(f"Whether they run now: {reason}") for reason in sorted(hidden))
    yield from judge_statuses(survey.clusters, survey.api.now())


def _check_installations(survey: Survey, application: Application) -> Iterator[Finding]:
    found = installations(survey, application)
    name = deployment_name(application)
    responsible = [installation for installation in found if installation.watches(survey.scope)]
    if not found:  # it may run outside the cluster or with other labels, so the statuses decide
        yield OPERATORS.warning(f"No Deployment has the label {APPLICATION_LABEL}={name}", INSTALL)
    elif not responsible:
        report = OPERATORS.failed if clusters_of(survey, application) else OPERATORS.warning
        remedy = "Add it to the operator's --namespace, or to watchNamespaces in the Helm chart."
        yield report(f"{found[0]} does not watch namespace {survey.scope}", remedy)
    for installation in responsible:
        lease = read_lease(survey, installation)
        yield judge_installation(installation, lease, survey.api.now(), _pod_causes(survey, installation))


def read_lease(survey: Survey, installation: Installation) -> Object | None:
    """Return the leader Lease of an operator, if it has one. Raises Unreadable."""
    name = lease_name(installation.application.operator_name)
    return survey.get(LEASE, installation.namespace, name) if installation.elects_leader else None


def _pod_causes(survey: Survey, installation: Installation) -> list[Cause]:
    """Return why pods of the operator are not ready, as far as the user may see."""
    deployment = installation.deployment
    namespace = installation.namespace
    if deployment.get("status", {}).get("availableReplicas", 0) >= deployment["spec"]["replicas"]:
        return []
    labels = ",".join(
        f"{name}={value}" for name, value in deployment["spec"]["selector"].get("matchLabels", {}).items()
    )
    pods = []
    events = []
    with suppress(Unreadable):
        pods = survey.by_namespace(POD, namespace, labels).get(namespace, [])
        events = survey.by_namespace(CORE_EVENT, namespace).get(namespace, [])
    return [cause for pod in pods for cause in pod_causes(pod, Events(events), survey.api.now())]


def judge_installation(
    installation: Installation, lease: Object | None, now: float, causes: Sequence[Cause] = ()
) -> Finding:
    """Judge an operator by its Deployment, its Lease, and why its pods are not ready."""
    deployment = installation.deployment
    available = deployment.get("status", {}).get("availableReplicas", 0)
    desired = deployment["spec"]["replicas"]
    logs = f"Run `kubectl -n {installation.namespace} logs deployment/{name_of(deployment)}`."
    detail, remedy = _diagnosis(installation, causes)
    if not available:
        return OPERATORS.failed(f"{installation} has no available pod{detail}", remedy if desired else "Scale it up.")
    if installation.elects_leader and not is_held(lease, now):
        return OPERATORS.failed(f"No pod of {installation} holds the leader Lease", logs)
    message = f"{installation} runs {installation.container['image']}"
    if available < desired:
        return OPERATORS.warning(f"{message}, but only {available} of {desired} pods are available{detail}", remedy)
    return OPERATORS.ok(message)


def _diagnosis(installation: Installation, causes: Sequence[Cause]) -> tuple[str, str]:
    """Return the end of a message, and the remedy. A pod that has not started has no log."""
    describe = f"Run `kubectl -n {installation.namespace} describe"
    for cause in causes:
        return f": {cause.reason}: {cause.message}", cause.remedy or f"{describe} {cause.object}`."
    for condition in as_mappings(installation.deployment.get("status", {}).get("conditions")):
        if (condition.get("type"), condition.get("status")) == ("ReplicaFailure", "True"):
            return f": {condition.get('message')}", "Raise the quota, or ask an administrator about the policy."
    return "", f"{describe} pods -l {APPLICATION_LABEL}={deployment_name(installation.application)}`."


def judge_statuses(clusters: Sequence[Cluster], now: float) -> Iterator[Finding]:
    """Report the clusters whose last edit no operator has acknowledged."""
    behind = [cluster for cluster in clusters if _observed(cluster) < cluster.object["metadata"].get("generation", 1)]
    for cluster in behind:
        waited = now - epoch(edit_time(cluster.object))
        message = f"{cluster} in namespace {cluster.namespace} has not been reconciled for {format_duration(waited)}"
        if waited < RECONCILE_SECONDS:
            yield OPERATORS.warning(message, f"Run triad doctor -n {cluster.namespace} again in a minute.")
        else:
            name = deployment_name(cluster.application)
            yield OPERATORS.failed(message, f"Make sure that {name} runs and watches this namespace.")
    if current := len(clusters) - len(behind):
        yield OPERATORS.ok(f"The last edit of {count(current, 'cluster')} was reconciled")


def _observed(cluster: Cluster) -> int:
    parts = (cluster.status, *as_mappings(cluster.status.get("conditions")))
    return max((found for part in parts if isinstance(found := part.get("observedGeneration"), int)), default=0)
