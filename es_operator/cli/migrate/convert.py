"""Finds the StatefulSets of a source, and builds the resource that takes them over."""

from __future__ import annotations

from collections.abc import Iterator

from common.certificates.parse import InvalidCertificate, parse_certificate
from common.cli.api import Api, Object
from common.cli.migration import Migration
from common.kube.resource import DISRUPTION_BUDGET
from common.sdk import SECRET, SERVICE, STATEFUL_SET, timestamp
from common.workload.names import APPLICATION, INSTANCE, KIND, MANAGED_BY
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.v1 import RESOURCE
from es_operator.cli.migrate import charts, eck
from es_operator.cli.migrate.node_set import node_set, without_empty
from es_operator.cli.migrate.source import Context, SourceNodes, is_true
from es_operator.objects.tls import certificate_keys
from es_operator.observation.takeover import ECK_CLUSTER_LABEL, origin_of

_SERVICE_FIELDS = (
    "externalTrafficPolicy", "loadBalancerClass", "loadBalancerIP", "loadBalancerSourceRanges",
    "publishNotReadyAddresses", "sessionAffinityConfig",
)  # fmt: skip
_TOOL_ANNOTATIONS = ("meta.helm.sh/", "kubectl.kubernetes.io/", "argocd.argoproj.io/")


def find(api: Api, namespace: str, name: str) -> Migration | None:
    """Return the migration of the ECK cluster or Helm release with this name; None if there is none."""
    sets = _find_sets(api, namespace, name)
    if not sets:
        return None
    context = Context(api, namespace)
    own = (eck if sets[0].origin.tool == "ECK" else charts).read(context, sets)
    first, services = sets[0], list(_services(context, sets))
    official = f"{DISTRIBUTIONS['elasticsearch'].repository}:{first.version}"
    node_sets = [node_set(context, nodes, first.image or official) for nodes in sets]
    if not first.version or len({(nodes.version, nodes.secured, nodes.https) for nodes in sets}) > 1:
        context.block(
            "The image's tag is no version, or the node sets differ in version or TLS. Make them alike first."
        )
    spec = {
        "version": first.version,
        "image": first.image if first.image != official else None,
        "clusterName": first.settings["cluster.name"] if first.settings["cluster.name"] != name else None,
        "allowMmap": all(is_true(nodes.settings.get("node.store.allow_mmap", True)) for nodes in sets),
        "plugins": sorted({plugin for nodes in sets for plugin in nodes.plugins}),
        "secureSettings": list(dict.fromkeys(secret for nodes in sets for secret in nodes.secure_settings)),
        **_security(context, sets, services, own.get("auth", {})),
        "podDisruptionBudget": {"enabled": False} if _has_own_budget(context, sets) else None,
        "nodeSets": node_sets,
        "extraServices": services,
    }
    metadata = {"name": name, "namespace": namespace}
    manifest = {"apiVersion": RESOURCE.api_version, "kind": RESOURCE.kind, "metadata": metadata}
    context.result.manifest = {**manifest, "spec": without_empty(spec)}
    context.result.steps.insert(0, "Take a snapshot with the source's own means.")
    return context.result


def _find_sets(api: Api, namespace: str, name: str) -> list[SourceNodes]:
    """Elastic's chart has one release for each node group, so add the others with the same cluster name."""
    found = [
        SourceNodes(stateful_set, origin)
        for stateful_set in api.list_(STATEFUL_SET, namespace)
        if KIND not in (labels := stateful_set["metadata"].get("labels") or {})
        and (origin := origin_of(stateful_set["metadata"]["name"], labels))
    ]
    clusters = {n.variables.get("cluster.name") for n in found if (n.origin.tool, n.origin.name) == ("Elastic", name)}
    related = [
        n
        for n in found
        if n.origin.name == name or (n.origin.tool == "Elastic" and n.variables.get("cluster.name") in clusters)
    ]
    return sorted(related, key=lambda nodes: nodes.labels.get("app.kubernetes.io/component") != "master")


def _security(context: Context, sets: list[SourceNodes], services: list[Object], auth: Object) -> Object:
    first = sets[0]
    if not first.secured:
        return {"takeover": {"commit": False}, "tls": {"mode": "Disabled"}}
    serving = {service.get("nodeSet") for service in services if service["spec"].get("clusterIP") != "None"}
    http = next(
        (nodes for nodes in reversed(sets) if nodes.name in serving and nodes.name != "ingest"), first
    ).http_secret
    tls: Object = {"mode": "Secrets", "httpSecret": http} if first.https else {"mode": "Own", "plainHTTP": True}
    takeover: Object = {"transportSecret": first.transport_secret, "commit": False}
    if _is_renewed(context, first.transport_secret):
        tls |= {"mode": "Secrets", "transportSecret": takeover.pop("transportSecret")}
    for secret in dict.fromkeys((first.transport_secret, *([http] if first.https else []))):
        _check_certificate(context, secret, serves_clients=first.https and secret == http)
    if first.password is None:
        context.block(
            "The password of elastic is not in a Secret. Put it in one, and set spec.auth.elasticPasswordSecret."
        )
    return {"takeover": takeover, "tls": tls, "auth": without_empty({"elasticPasswordSecret": first.password, **auth})}


def _is_renewed(context: Context, name: str) -> bool:
    secret = context.api.get(SECRET, context.namespace, name) if name else None
    return secret is not None and "cert-manager.io/certificate-name" in (secret["metadata"].get("annotations") or {})


def _check_certificate(context: Context, name: str, *, serves_clients: bool) -> None:
    data = context.secret(name) if name else {}
    keys = certificate_keys(data)
    try:
        expiry = timestamp(parse_certificate(data[keys.certificate] if keys else b"").not_after)
    except InvalidCertificate:
        problem = f"Secret {name} lacks" if name else "No mounted Secret has"
        context.block(f"{problem} tls.crt, tls.key and ca.crt in PEM format. Add them, and name it in the manifest.")
        return
    if serves_clients and not _is_renewed(context, name):
        context.lose(
            f"Renewal of the HTTP certificate in Secret {name}, which expires at {expiry}. Before then, replace it, or "
            "give clients the operator's CA and set spec.tls.mode to Own."
        )


def _is_of_source(found: Object, sets: list[SourceNodes]) -> bool:
    labels, annotations = (found["metadata"].get(name) or {} for name in ("labels", "annotations"))
    marks = {
        labels.get(ECK_CLUSTER_LABEL),
        labels.get("release"),
        labels.get(INSTANCE),
        annotations.get("meta.helm.sh/release-name"),
    }
    return any(nodes.origin.name in marks for nodes in sets)


def _selected(selector: dict[str, str] | None, sets: list[SourceNodes]) -> list[SourceNodes]:
    return [nodes for nodes in sets if selector and selector.items() <= nodes.labels.items()]


def _services(context: Context, sets: list[SourceNodes]) -> Iterator[Object]:
    """Yield the source's own Services. The user's keep working, because the pods keep their labels."""
    for found in context.api.list_(SERVICE, context.namespace):
        meta, spec = found["metadata"], found["spec"]
        if not _is_of_source(found, sets) or not (selected := _selected(spec.get("selector"), sets)):
            continue
        if 1 < len(selected) < len(sets):
            context.block(
                f"Service {meta['name']} selects some node sets only. Remove its owner, and manage it yourself."
            )
            continue
        if spec.get("clusterIP") != "None" and sum(n.stateful_set["spec"].get("replicas", 1) for n in selected) == 1:
            context.result.steps.append(
                f"Service {meta['name']} is down while its only pod restarts. Add a second, and migrate again."
            )
        kept = {name: spec[name] for name in _SERVICE_FIELDS if name in spec}
        kept |= {
            name: spec[name]
            for name, default in (("type", "ClusterIP"), ("sessionAffinity", "None"))
            if spec.get(name, default) != default
        }
        kept |= {"clusterIP": "None"} if spec.get("clusterIP") == "None" else {}
        labels, annotations = ((meta.get(name) or {}).items() for name in ("labels", "annotations"))
        yield without_empty({
            "name": meta["name"],
            "nodeSet": selected[0].name if len(selected) < len(sets) else None,
            "labels": {k: v for k, v in labels if k not in (APPLICATION, INSTANCE, MANAGED_BY)},
            "annotations": {k: v for k, v in annotations if not k.startswith(_TOOL_ANNOTATIONS)},
            "spec": {**kept, "ports": spec.get("ports", [])},
        })  # fmt: skip


def _has_own_budget(context: Context, sets: list[SourceNodes]) -> bool:
    """Whether the user has a PodDisruptionBudget for the pods. With a second one, no pod could be evicted."""
    return any(
        _selected((found["spec"].get("selector") or {}).get("matchLabels"), sets)
        and not _is_of_source(found, sets)
        and found["metadata"]["name"] not in {f"{nodes.stateful_set['metadata']['name']}-pdb" for nodes in sets}
        for found in context.api.list_(DISRUPTION_BUDGET, context.namespace)
    )
