"""Finds the StatefulSets of a source, and builds the resource that takes them over."""

from __future__ import annotations

from common.sdk import STATEFUL_SET
from common.sdk.cli import Api, CommandError, Migration, Object
from common.sdk.workload import APPLICATION_LABEL, KIND_LABEL
from es_operator.api.v1 import RESOURCE
from es_operator.api.versions import image_tag, parse_version
from es_operator.cli.migrate import bitnami, eck, elastic
from es_operator.cli.migrate.neighbors import check_autoscalers, report_releases
from es_operator.cli.migrate.node_set import node_set
from es_operator.cli.migrate.pod import avoid_operator_names
from es_operator.cli.migrate.security import security
from es_operator.cli.migrate.services import disruption_budget, extra_services
from es_operator.cli.migrate.source import Context, SourceNodes, is_true, node_variables, official_image, without_empty
from es_operator.takeover.observation import Origin, origin_of


def find(api: Api, namespace: str, name: str) -> Migration | None:
    """Return the migration of the ECK cluster, Helm release or StatefulSet with this name; None if there is none."""
    context = Context(api, namespace)
    sets = _find_sets(context, name)
    if not sets:
        return None
    origin = sets[0].origin
    if origin.tool != "Elastic":
        name = origin.name  # Bitnami's selectors have it in a label that the operator sets to the resource's name
    context.result.steps.append("Take a snapshot with the source's own means.")
    for nodes in sets:
        avoid_operator_names(nodes)
    auth = {}
    if origin.tool == "ECK":
        auth = eck.read(context, sets)
    else:
        _read_chart(context, sets)
    context.result.manifest = {
        "apiVersion": RESOURCE.api_version,
        "kind": RESOURCE.kind,
        "metadata": {"name": name, "namespace": namespace},
        "spec": _spec(context, sets, name, auth),
    }
    check_autoscalers(context, sets)
    if origin.tool != "ECK":
        report_releases(context, sets)
    for line in context.ledger.remainder():
        context.lose(line)
    return context.result


def _find_sets(context: Context, name: str) -> list[SourceNodes]:
    clusters: dict[object, list[tuple[Object, Origin]]] = {}
    named = {}
    for found in context.api.list_(STATEFUL_SET, context.namespace):
        own_name = found["metadata"]["name"]
        labels = found["metadata"].get("labels") or {}
        pod = found.get("spec", {}).get("template", {}).get("spec", {})
        if KIND_LABEL in labels or (origin := origin_of(labels, pod)) is None:
            continue
        key = _cluster_key(found, origin)
        clusters.setdefault(key, []).append((found, origin))
        if name in (origin.name, own_name):
            named[own_name] = key
    keys = {named[name]} if name in named else set(named.values())
    if len(keys) > 1:
        raise CommandError(f"{name} has several clusters. Name one of their StatefulSets: {', '.join(named)}.")
    sets = [SourceNodes.of(context, found, origin) for key in keys for found, origin in clusters[key]]
    return sorted(sets, key=lambda nodes: not _has_chart_masters(nodes))


def _has_chart_masters(nodes: SourceNodes) -> bool:
    """The certificate and the password of the first node set become those of the cluster."""
    component = nodes.labels.get("app.kubernetes.io/component")
    return component == "master" or "cluster.initial_master_nodes" in nodes.variables


def _cluster_key(stateful_set: Object, origin: Origin) -> object:
    """Elastic's chart has one release or alias for each node group. Bitnami's has one for each cluster."""
    if origin.tool == "Elastic":
        variables = node_variables(stateful_set)
        return variables.get("cluster.name"), variables.get("discovery.seed_hosts")
    return origin, stateful_set["metadata"]["labels"].get(APPLICATION_LABEL)


def _read_chart(context: Context, sets: list[SourceNodes]) -> None:
    for nodes in sets:
        nodes.version = str(parse_version(image_tag(nodes.original["image"])) or "")
    (elastic if sets[0].origin.tool == "Elastic" else bitnami).read(context, sets)
    if sets[0].secured:
        context.lose("Built-in users other than elastic, such as kibana_system. List those in use in spec.auth.users.")
    context.result.steps.append(
        "Suspend any Argo CD application or Flux HelmRelease for it, and do not upgrade or uninstall the release. "
        "After the commit, the condition TakenOver says how to remove it."
    )


def _spec(context: Context, sets: list[SourceNodes], name: str, auth: Object) -> Object:
    first = sets[0]
    cluster_names = [nodes.settings.pop("cluster.name", "elasticsearch") for nodes in sets]
    mmap = {is_true(nodes.settings.pop("node.store.allow_mmap", True)) for nodes in sets}
    if len(mmap) > 1:
        context.lose("The setting node.store.allow_mmap differs between the node sets. It is turned off for all.")
    services = list(extra_services(context, sets))
    node_sets = [node_set(context, nodes) for nodes in sets]
    if not first.version or len({(nodes.version, nodes.image, nodes.secured, nodes.https) for nodes in sets}) > 1:
        context.block("The image's tag is no version, or the node sets differ in image or TLS. Make them alike first.")
    spec = {
        "version": first.version,
        "image": first.image if first.image != official_image(first.version) else None,
        "clusterName": cluster_names[0] if cluster_names[0] != name else None,
        "allowMmap": all(mmap),
        "plugins": list(dict.fromkeys(plugin for nodes in sets for plugin in nodes.plugins)),
        "secureSettings": list(dict.fromkeys(secret for nodes in sets for secret in nodes.secure_settings)),
        **security(context, name, sets, services, auth),
        "podDisruptionBudget": disruption_budget(context, sets),
        "nodeSets": node_sets,
        "extraServices": services,
    }
    return without_empty(spec)
