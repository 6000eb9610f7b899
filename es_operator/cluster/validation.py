"""Validates the spec. Each error names the field and says how to fix it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable

from common.sdk import Refused, format_names
from common.sdk.control import not_a_version
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.resources import IMAGE_PATTERN, QUANTITY_PATTERN, SUBDOMAIN_PATTERN, InvalidResource, did_you_mean
from common.sdk.workload import MAX_NAME_LENGTH, check_name
from es_operator.api.v1 import KIND, NodeSet
from es_operator.api.versions import OLDEST_ELASTICSEARCH, OLDEST_OPENSEARCH, Version, product_name
from es_operator.cluster.observation import Observation
from es_operator.cluster.risks import check_open_services
from es_operator.cluster.validation_names import NAME_CHECKS
from es_operator.cluster.validation_security import SECURITY_CHECKS, check_security_plugin
from es_operator.membership.master_handover import MAX_HANDOVER_EXCLUSIONS, nodes_losing_master_role
from es_operator.node_attributes.rules import check_node_attributes
from es_operator.settings.objects import cluster_security_settings, is_reserved_setting, uniform_settings
from es_operator.settings.observation import flatten_settings
from es_operator.workload.names import GROUP_LABEL, cluster_labels, duplicate_group_name, settings_file

_OBJECT_NAME = re.compile(SUBDOMAIN_PATTERN)
_IMAGE = re.compile(IMAGE_PATTERN)
_ZONE = re.compile(r"[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_XMX = re.compile(r"(?:^|\s)-Xmx(\d+)([kKmMgG]?)(?=\s|$)")
_UNITS = {"": 1, "k": 1024, "m": 1024**2, "g": 1024**3}
_TIERS = ("data_content", "data_hot", "data_warm", "data_cold", "data_frozen")
_NO_DATA_ROLE = re.compile(r'^node\.(?:data: false|roles: (?!.*"data))', re.MULTILINE)
NO_HOT_TIER = "No node can hold data streams, not even the cluster's own. Give a node set the role data_hot or data."
_BASIC_ROLES = ("master", "data", "ingest")
_OPENSEARCH_ROLES = (*_BASIC_ROLES, "remote_cluster_client", "ml")


def validate(observed: Observation) -> None:
    """Raise Refused for the first problem."""
    for check in CHECKS:
        check(observed)


def check_name_lengths(observed: Observation) -> None:
    """Reject names that are too long. The API server would accept the StatefulSet, but no pod could be created."""
    layout = observed.layout
    own_part = max((len(g.name) for g in layout.groups), default=0) - len(observed.key.name)
    own_part = max(own_part, len("-es-x"))  # a StatefulSet may have a name of its own
    try:
        check_name(observed.key.name, MAX_NAME_LENGTH - own_part)
    except InvalidResource as error:
        raise Refused(error.problem.code, error.problem.message, field=error.problem.field) from None
    duplicate = duplicate_group_name(layout)
    if duplicate:
        raise Refused("NamesCollide", f"Two node sets or zones would both be named {duplicate}. Rename one of them.")


def check_version(observed: Observation) -> None:
    """Reject an unusable version. Settings, roles and upgrade paths all depend on it."""
    is_opensearch = observed.hub.distribution == "opensearch"
    if observed.version is None and observed.key.kind == KIND.key:
        raise not_a_version(observed.hub.version, "2.19.1" if is_opensearch else "8.19.0")
    if observed.version is None:
        tag = observed.hub.version or "nothing"
        message = f"{tag[:80]!r} is not an Elasticsearch version. Give elastic-search-image a tag such as 8.19.0."
        raise Refused("VersionUnknown", message)
    if is_opensearch:
        if not OLDEST_OPENSEARCH <= observed.version < OLDEST_ELASTICSEARCH:
            message = f"{observed.version} is not an OpenSearch version, such as 2.19.1"
            raise Refused("VersionUnknown", message, field="spec.version")
    elif observed.version < OLDEST_ELASTICSEARCH:
        message = f"Elasticsearch {observed.version} is not supported. Use {OLDEST_ELASTICSEARCH} or later."
        raise Refused("VersionTooOld", message, field="spec.version")


def check_required_roles(observed: Observation) -> None:
    """Require at least one electable master and one data node.

    A cluster with only `data_hot` turns red with its first index outside a data stream, and a red cluster cannot be
    restarted to add the role. Source: elastic/elasticsearch#74681.
    """
    desired = [g.node_set for g in observed.layout.groups if g.count]
    if not any(s.master and "voting_only" not in s.roles for s in desired):
        raise Refused("NoMasters", "The spec has no node that can be elected master. Add at least 1, preferably 3.")
    if not any(s.data for s in desired):
        raise Refused("NoDataNodes", "The spec has no data node. Add at least 1.")
    new = not observed.workloads and not observed.cluster_uuid  # a StatefulSet is briefly absent while it is recreated
    if new and not any({"data", "data_content"}.intersection(s.roles) for s in desired):
        raise Refused("NoDataNodes", "No node can hold regular indices. Give a node set the role data_content or data.")
    if new and observed.hub.takeover is None and lacks_hot_tier(observed):
        raise Refused("NoHotTier", NO_HOT_TIER, field="spec.nodeSets")


def lacks_hot_tier(observed: Observation) -> bool:
    """Whether no node can hold a new data stream, such as those that Elasticsearch and Kibana create themselves."""
    return not any({"data", "data_hot"}.intersection(g.node_set.roles) for g in observed.layout.groups if g.count)


def check_data_role_removal(observed: Observation) -> None:
    """Reject removing the data role from nodes that are not masters: they would not start on their volumes.

    Masters are drained and then restarted (`data_role_not_drained`). Source: Elasticsearch, "Change the role of a
    node"; elastic/cloud-on-k8s#1755.
    """
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is None or not existing.replicas or not group.count or group.node_set.data or group.node_set.master:
            continue
        if has_data_role(observed, existing.name, existing.config):
            raise Refused(
                "DataRoleStays",
                f"{group.node_set.name}: nodes that have held data cannot start without the data or master role. "
                "Revert the roles, add a node set with the new roles, and then remove this one.",
            )


def check_master_role_removal(observed: Observation) -> None:
    """Reject an edit that takes the master role from nodes whose votes cannot all be handed over first.

    If most of them restarted before their turn, no master could be elected. An edit that was accepted earlier goes on.
    """
    losing = {group.name: nodes_losing_master_role(observed, group) for group in observed.layout.groups}
    edited = (g for g in observed.layout.groups if g.node_set.name in observed.master_sets_before_edit)
    name = next((group.node_set.name for group in edited if losing[group.name]), None)
    if name is None or not observed.cluster_uuid:
        return
    staying = {node for nodes in losing.values() for node in nodes}.difference(observed.leaving)
    if not observed.has_voting_configuration:
        problem = "before Elasticsearch 7.0, nodes cannot give up the master role safely"
    elif len(staying) > MAX_HANDOVER_EXCLUSIONS:
        problem = f"{len(staying)} nodes would lose the master role, but only {MAX_HANDOVER_EXCLUSIONS} can at once"
    else:
        return
    remedy = "Revert the roles, add a node set with the new roles, and then remove this one."
    raise Refused("MasterRoleStays", f"{name}: {problem}. {remedy}", field="spec.nodeSets")


def check_hibernated_nodes(observed: Observation) -> None:
    """Reject edits that need a drain before the stopped nodes can start with them."""
    for workload in (w for w in observed.workloads if w.stopped and w.replicas):
        group = observed.layout.group(workload.name)
        if group is None or (not group.node_set.data and has_data_role(observed, group.name, workload.config)):
            message = (
                f"The nodes of {workload.name} are hibernated, so they cannot be drained to be removed or to lose the "
                "data role. Revert that, resume the cluster, and then repeat the edit."
            )
            raise Refused("NodesHibernated", message, field="spec.nodeSets")


def has_data_role(observed: Observation, group: str, config: str) -> bool:
    """Whether a group's settings with this hash are known to give its nodes a data role."""
    files = observed.record.files if observed.record is not None else {}
    settings = files.get(settings_file(group, config), "")
    return bool(settings) and not _NO_DATA_ROLE.search(settings)


def check_name_syntax(observed: Observation) -> None:
    """Reject invalid object, image and zone names. Legacy resources have no schema that would catch them."""
    hub = observed.hub
    objects = [("serviceAccountName", hub.service_account_name), *(("pull secret", s) for s in hub.image_pull_secrets)]
    objects += [(f"{s.name}: storage class", s.storage.storage_class_name) for s in hub.node_sets]
    images = [("image", hub.image)]
    for companion in observed.layout.companions:
        images.append((f"{companion.kind}.image", companion.image or None))
        objects.append((f"{companion.kind}.serviceAccountName", companion.service_account or None))
        objects.append((f"{companion.kind}.configuration", companion.configuration or None))
    zones = [(f"{s.name}: zone", zone) for s in hub.node_sets for zone in s.zones]
    for pattern, named in ((_OBJECT_NAME, objects), (_IMAGE, images), (_ZONE, zones)):
        for where, text in named:
            if text is not None and not pattern.fullmatch(text):
                raise Refused("NameInvalid", f"{where} is {text[:80]!r}, which is not a valid name. Correct it.")


def check_no_unmanaged_pvcs(observed: Observation) -> None:
    """Refuse to start on someone else's PVC. A StatefulSet mounts any PVC of the right name, and may delete it."""
    unmanaged = observed.environment.unmanaged_pvcs
    if not unmanaged:
        return
    _, group = unmanaged[0]
    names = [name for name, its_group in unmanaged if its_group == group]
    labels = " ".join(f"{name}={value}" for name, value in cluster_labels(observed.key, observed.layout).items())
    raise Refused(
        "UnmanagedPVC",
        f"PVC {format_names(names)} lacks the labels of this cluster. Delete it, give the cluster another name, or "
        f"let the nodes use it: kubectl -n {observed.key.namespace} label --overwrite pvc {' '.join(names)} "
        f"{GROUP_LABEL}={group}. If it already holds this cluster's data, add these labels in the same command: "
        f"{labels}",
        requeue_after=30.0,
    )


def check_no_legacy_operator(observed: Observation) -> None:
    """Refuse a cluster that the legacy operator runs. Its Services would be taken over, but its nodes cannot be."""
    if observed.environment.legacy_workload:
        raise Refused(
            "RunByAnotherOperator",
            f"StatefulSet {observed.environment.legacy_workload} belongs to the legacy operator and is left unchanged. "
            "Snapshot its indices and restore them into a cluster with another name, or delete the legacy "
            "StatefulSets, Deployment and Services so that new nodes start from the existing volumes.",
            requeue_after=60.0,
        )


def check_unique_node_sets(observed: Observation) -> None:
    """Reject node sets with the same name, which would share one StatefulSet."""
    name, times = Counter(s.name for s in observed.hub.node_sets).most_common(1)[0]
    if times > 1:
        raise Refused("NamesCollide", f"{times} node sets are named {name}. Give each a unique name.")


def check_roles_supported(observed: Observation) -> None:
    """Reject roles that the version does not know, because the node would not start."""
    version = observed.version or OLDEST_ELASTICSEARCH
    for node_set in observed.hub.node_sets:
        if version.is_opensearch:
            _reject_roles(node_set, [r for r in node_set.roles if r not in _OPENSEARCH_ROLES], version)
        elif not version.has_data_tiers:
            _reject_roles(node_set, [r for r in node_set.roles if r in _TIERS], version, "7.10")
        if not version.has_node_roles:
            _reject_roles(node_set, [r for r in node_set.roles if r not in _BASIC_ROLES], version, "7.9")
        if "voting_only" in node_set.roles and "master" not in node_set.roles:
            raise Refused("RoleIncomplete", f"Node set {node_set.name}: the role voting_only requires the role master")


def _reject_roles(node_set: NodeSet, unknown: list[str], version: Version, since: str = "") -> None:
    if unknown:
        hint = f" (added in {since})" if since else ""
        message = f"Node set {node_set.name}: {product_name(version)} {version} has no role {format_names(unknown)}"
        raise Refused("RoleUnknown", message + hint)


def check_quantities(observed: Observation) -> None:
    """Reject invalid quantities. Legacy resources have no schema that would catch them."""
    for node_set in observed.hub.node_sets:
        resources = node_set.resources
        amounts = {
            "storage size": node_set.storage.size,
            **({} if node_set.storage.max_size is None else {"storage.maxSize": node_set.storage.max_size}),
            **{f"resources.requests.{name}": amount for name, amount in resources.requests.items()},
            **{f"resources.limits.{name}": amount for name, amount in resources.limits.items()},
        }
        for where, amount in amounts.items():
            try:
                enough = to_bytes(amount) > 0
            except QuantityError:
                enough = False
            if not enough:
                problem = f"{node_set.name}: {where} is {str(amount)[:40]!r}"
                remedy = (
                    did_you_mean(amount, QUANTITY_PATTERN, where.rpartition(".")[2])
                    or "Use a quantity such as 10Gi, or 500m for CPU."
                )
                raise Refused("AmountInvalid", f"{problem}. {remedy}")


def check_heap_size(observed: Observation) -> None:
    """Reject a heap that is as large as the memory limit. The JVM needs more than its heap and would be OOM-killed."""
    for node_set in observed.hub.node_sets:
        limit = node_set.resources.limits.get("memory")
        found = _XMX.search(f"-Xmx{node_set.heap}" if node_set.heap else node_set.java_options)
        if limit is None or found is None:
            continue
        heap = int(found[1]) * _UNITS[found[2].lower()]
        if heap >= to_bytes(limit):
            problem = f"{node_set.name}: a heap of {found[1]}{found[2]} does not fit in the memory limit of {limit}"
            raise Refused("HeapTooLarge", f"{problem}. Set it to half of the limit.")


def check_reserved_settings(observed: Observation) -> None:
    """Reject settings that the operator manages, unless they repeat its value."""
    version = observed.version or OLDEST_ELASTICSEARCH
    secured = cluster_security_settings(observed, version) if observed.tls.config.secured else {}
    same = {name: str(value).lower() for name, value in uniform_settings(observed, version).items()}
    free = () if observed.layout.zones else ("node.attr.zone",)
    sets = ((s.name, s.config, f"spec.nodeSets[{i}].config") for i, s in enumerate(observed.hub.node_sets))
    for where, config, field in [("config", observed.hub.config, "spec.config"), *sets]:
        given = (name for name, value in flatten_settings(config).items() if same.get(name) != str(value).lower())
        if taken := [name for name in given if (is_reserved_setting(name) or name in secured) and name not in free]:
            message = f"the operator derives {format_names([name[:80] for name in taken])} from other fields"
            raise Refused("SettingReserved", f"{where}: {message}. Remove it.", field=field)


def check_secrets_exist(observed: Observation) -> None:
    """Reject references to missing Secrets, because the pods would never start."""
    for missing in observed.environment.missing_secrets:
        raise Refused(missing.reason, missing.message, field=missing.field)


def check_reclaim_policy(observed: Observation) -> None:
    """Reject a reclaim policy that is not valid in a StorageClass."""
    policy = observed.legacy_options.reclaim_policy
    if observed.layout.zone_classes and policy not in ("", "Delete", "Retain"):
        raise Refused("ReclaimPolicyUnknown", f"volume-reclaim-policy is {policy[:40]!r}. Use Delete or Retain.")


CHECKS: tuple[Callable[[Observation], None], ...] = (
    check_no_legacy_operator,
    check_name_syntax,
    check_name_lengths,
    check_unique_node_sets,
    check_version,
    *NAME_CHECKS,
    check_roles_supported,
    check_required_roles,
    check_quantities,
    check_heap_size,
    check_reserved_settings,
    check_reclaim_policy,
    check_secrets_exist,
    check_data_role_removal,
    check_master_role_removal,
    check_hibernated_nodes,
    *SECURITY_CHECKS,
    check_security_plugin,
    check_open_services,
    check_node_attributes,
    check_no_unmanaged_pvcs,
)
