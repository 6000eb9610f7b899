"""Move an operator that was installed in `default` to the namespace of its manifest."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from deploy.install.cluster import Cluster, Manifest, manifests_of
from deploy.install.operators import TIMEOUT_SECONDS, Installation
from deploy.install.waiting import State, eventually

OLD_NAMESPACE = "default"
RBAC = "rbac.authorization.k8s.io/v1"
NAME = "app.kubernetes.io/name"


class MoveBlocked(Exception):
    """An operator would not work in its new namespace."""


def prepare_move(cluster: Cluster, installations: Sequence[Installation]) -> None:
    """Create the new namespace, so that the user can fill it. Raises MoveBlocked if an operator cannot move yet."""
    blockers: list[str] = []
    for installation in installations:
        if deployment := _old_deployment(cluster, installation):
            cluster.apply(next(found for found in manifests_of(installation.manifest) if found["kind"] == "Namespace"))
            blockers += _network_policies(cluster, installation)
            blockers += _bindings(cluster, installation)
            blockers += _pull_secrets(cluster, installation, deployment)
    if blockers:
        heading = f"The operators keep running in namespace {OLD_NAMESPACE}. Fix the following, and install again:"
        raise MoveBlocked("\n- ".join([heading, *dict.fromkeys(blockers)]))


def move(cluster: Cluster, installation: Installation) -> None:
    """Stop the old operator, and leave a copy without pods for the manifest to update.

    The old Deployment is deleted last, so that a second run finishes an interrupted one.
    """
    deployment = _old_deployment(cluster, installation)
    if deployment is None:
        return
    name = installation.deployment
    print(f"Moving {name} from namespace {OLD_NAMESPACE} to {installation.namespace}")
    if account := cluster.get("v1", "ServiceAccount", OLD_NAMESPACE, name):
        _copy(cluster, account | {"secrets": []}, installation.namespace)
    _copy(cluster, deployment | {"spec": deployment["spec"] | {"replicas": 0}}, installation.namespace)
    cluster.patch("apps/v1", "Deployment", OLD_NAMESPACE, name, {"spec": {"replicas": 0}})
    eventually(lambda: _stopped(cluster, installation), TIMEOUT_SECONDS, f"the stop of {OLD_NAMESPACE}/{name}")
    cluster.delete(RBAC, "RoleBinding", OLD_NAMESPACE, name)
    cluster.delete(RBAC, "Role", OLD_NAMESPACE, name)
    cluster.delete("v1", "ServiceAccount", OLD_NAMESPACE, name)
    cluster.delete("apps/v1", "Deployment", OLD_NAMESPACE, name)


def _old_deployment(cluster: Cluster, installation: Installation) -> dict[str, Any] | None:
    """Other projects have an etcd-operator too, and one that Helm installed is for Helm to move."""
    deployment = cluster.get("apps/v1", "Deployment", OLD_NAMESPACE, installation.deployment)
    if deployment is None or "helm.sh/chart" in deployment["metadata"].get("labels", {}):
        return None
    package = installation.deployment.replace("-", "_")
    containers = deployment["spec"]["template"]["spec"]["containers"]
    return deployment if any(package in container.get("args", ()) for container in containers) else None


def _stopped(cluster: Cluster, installation: Installation) -> State:
    pods = cluster.pods(OLD_NAMESPACE, installation.selector)
    running = [pod["metadata"]["name"] for pod in pods if pod["status"]["phase"] not in ("Failed", "Succeeded")]
    return State(not running, f"waiting for pods to terminate: {', '.join(running)}")


def _copy(cluster: Cluster, original: Manifest, namespace: str) -> None:
    """Keep the owners of the fields, so that applying the manifest has the same result as on the original."""
    api_version, kind, metadata = original["apiVersion"], original["kind"], original["metadata"]
    if cluster.get(api_version, kind, namespace, metadata["name"]):
        return
    kept = {field: metadata[field] for field in ("name", "labels", "annotations") if field in metadata}
    cluster.request("POST", cluster.path(api_version, kind, namespace), {**original, "metadata": kept})
    owners = {"metadata": {"managedFields": metadata.get("managedFields", [])}}
    cluster.patch(api_version, kind, namespace, metadata["name"], owners)


def _network_policies(cluster: Cluster, installation: Installation) -> Iterator[str]:
    """The operator itself updates the policies that have an owner."""
    for policy in cluster.list_("networking.k8s.io/v1", "NetworkPolicy"):
        admitted = {
            peer.get("namespaceSelector", {}).get("matchLabels", {}).get("kubernetes.io/metadata.name")
            for rule in policy["spec"].get("ingress", ())
            for peer in rule.get("from", ())
            if peer.get("podSelector", {}).get("matchLabels", {}).get(NAME) == installation.deployment
        }
        metadata = policy["metadata"]
        if OLD_NAMESPACE in admitted and installation.namespace not in admitted and "ownerReferences" not in metadata:
            yield (
                f"NetworkPolicy {metadata['namespace']}/{metadata['name']} does not admit {installation.deployment} "
                f"from namespace {installation.namespace}. Edit it, or apply deploy/network-policies/applications.yaml "
                "again if it came from there."
            )


def _bindings(cluster: Cluster, installation: Installation) -> Iterator[str]:
    """The manifest replaces the two bindings that have the operator's name."""
    name = installation.deployment
    for kind in ("ClusterRoleBinding", "RoleBinding"):
        for binding in cluster.list_(RBAC, kind):
            namespace = binding["metadata"].get("namespace")
            if binding["metadata"]["name"] == name and namespace in (None, OLD_NAMESPACE):
                continue
            bound = {
                subject.get("namespace", namespace)
                for subject in binding.get("subjects", ())
                if (subject["kind"], subject["name"]) == ("ServiceAccount", name)
            }
            if OLD_NAMESPACE in bound and installation.namespace not in bound:
                path = "/".join(filter(None, (namespace, binding["metadata"]["name"])))
                yield (
                    f"{kind} {path} lacks the ServiceAccount {installation.namespace}/{name}. Add that subject, or "
                    "apply deploy/prometheus/kube-prometheus.yaml again if it came from there."
                )


def _pull_secrets(cluster: Cluster, installation: Installation, deployment: Manifest) -> Iterator[str]:
    account = cluster.get("v1", "ServiceAccount", OLD_NAMESPACE, installation.deployment) or {}
    pod = deployment["spec"]["template"]["spec"]
    for reference in pod.get("imagePullSecrets") or account.get("imagePullSecrets", ()):
        if cluster.get("v1", "Secret", installation.namespace, reference["name"]) is None:
            yield f"The pull Secret {reference['name']} is missing in namespace {installation.namespace}. Create it."
