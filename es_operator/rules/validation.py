"""What only a person can mend. Each refusal names the field and what to write there instead."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable

from common.control.outcome import format_names
from common.control.plan import Refused
from common.kube.quantity import QuantityError, to_bytes
from common.resources.fields import IMAGE_PATTERN, SUBDOMAIN_PATTERN
from common.resources.kind import InvalidResource
from common.workload.names import MAX_NAME_LENGTH, check_name
from es_operator.api.v1 import NodeSet
from es_operator.api.versions import OLDEST_ELASTICSEARCH, OLDEST_OPENSEARCH, Version, product_name
from es_operator.objects.names import duplicate_group_name, settings_file
from es_operator.objects.settings import is_reserved_setting, security_settings
from es_operator.observation.cluster import Observation
from es_operator.observation.settings import flatten_settings
from es_operator.rules.validation_security import SECURITY_CHECKS

_OBJECT_NAME, _IMAGE = re.compile(SUBDOMAIN_PATTERN), re.compile(IMAGE_PATTERN)
_ZONE = re.compile(r"[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_XMX = re.compile(r"(?:^|\s)-Xmx(\d+)([kKmMgG]?)(?=\s|$)")
_UNITS = {"": 1, "k": 1024, "m": 1024**2, "g": 1024**3}
_TIERS = ("data_content", "data_hot", "data_warm", "data_cold", "data_frozen")
_DATA_ROLE_SETTING = re.compile(r'^node\.(?:data: true|roles: .*"data)', re.MULTILINE)
_BASIC_ROLES = ("master", "data", "ingest")
_OPENSEARCH_ROLES = (*_BASIC_ROLES, "remote_cluster_client", "ml")


def validate(observed: Observation) -> None:
    """Raise Refused for the first thing that is wrong."""
    for check in CHECKS:
        check(observed)


def check_name_lengths(observed: Observation) -> None:
    """A StatefulSet with a longer name is accepted, and then no pod ever comes."""
    layout = observed.layout
    own_part = max((len(g.name) for g in layout.groups), default=0) - len(observed.key.name)
    try:
        check_name(observed.key.name, MAX_NAME_LENGTH - own_part)
    except InvalidResource as wrong:
        raise Refused(wrong.problem.code, wrong.problem.message) from None
    twice = duplicate_group_name(layout)
    if twice:
        raise Refused("NamesCollide", f"two node sets or zones would both be named {twice}: rename one of them")


def check_version(observed: Observation) -> None:
    """Settings, roles and upgrade paths follow from the version: without it nothing can be right."""
    said = observed.hub.version or "nothing"
    if observed.version is None:
        raise Refused(
            "VersionUnknown",
            f"{said[:80]!r} is no version of Elasticsearch: write one such as 8.19.0 (in an old resource: as the tag "
            "of elastic-search-image)",
        )
    if observed.hub.distribution == "opensearch":
        if not OLDEST_OPENSEARCH <= observed.version < OLDEST_ELASTICSEARCH:
            raise Refused("VersionUnknown", f"{observed.version} is no version of OpenSearch: write one such as 2.19.1")
    elif observed.version < OLDEST_ELASTICSEARCH:
        raise Refused(
            "VersionTooOld",
            f"Elasticsearch {observed.version} is older than {OLDEST_ELASTICSEARCH}, the oldest that can run",
        )


def check_required_roles(observed: Observation) -> None:
    """Without a master there is no cluster; without data nodes there is nowhere to put an index.

    A cluster that has only `data_hot` is red with its first index outside of a data stream, and stays so: no node is
    restarted for another role then. Source: elastic/elasticsearch#74681.
    """
    desired = [g.node_set for g in observed.layout.groups if g.count]
    if not any(s.master and "voting_only" not in s.roles for s in desired):
        raise Refused("NoMasters", "no node is wanted that may be elected master: ask for at least 1, better 3")
    if not any(s.data for s in desired):
        raise Refused("NoDataNodes", "no node is wanted that holds data: ask for at least 1")
    new = not observed.workloads and not observed.cluster_uuid  # a StatefulSet that is made anew is away for a moment
    if new and not any({"data", "data_content"}.intersection(s.roles) for s in desired):
        raise Refused("NoDataNodes", "no node is wanted for ordinary indices: give one the role data_content, or data")


def check_data_role_removal(observed: Observation) -> None:
    """Nodes that shall have neither data nor a master's state start with a volume that never had any, or not at all.

    Masters are emptied first, and then restart (`data_role_not_drained`).
    Source: Elasticsearch, "Change the role of a node"; elastic/cloud-on-k8s#1755.
    """
    files = observed.record.files if observed.record is not None else {}
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is None or not existing.replicas or not group.count or group.node_set.data or group.node_set.master:
            continue
        if _DATA_ROLE_SETTING.search(files.get(settings_file(group.name, existing.config), "")):
            raise Refused(
                "DataRoleStays",
                f"{group.node_set.name}: its nodes have held data, and would not start with neither the role data nor "
                "master: set the roles back, add a node set with those that you want, and then take this one away",
            )


def check_name_syntax(observed: Observation) -> None:
    """Old resources have no schema; what could not be the name of anything is told here, where the field is known."""
    hub = observed.hub
    objects = [("serviceAccountName", hub.service_account_name), *(("pull secret", s) for s in hub.image_pull_secrets)]
    objects += [(f"{s.name}: storage class", s.storage.storage_class_name) for s in hub.node_sets]
    images = [("image", hub.image)]
    for beside in observed.layout.companions:
        images.append((f"{beside.kind}.image", beside.image))
        objects.append((f"{beside.kind}.serviceAccountName", beside.service_account or None))
        objects.append((f"{beside.kind}.configuration", beside.configuration or None))
    zones = [(f"{s.name}: zone", zone) for s in hub.node_sets for zone in s.zones]
    for pattern, named in ((_OBJECT_NAME, objects), (_IMAGE, images), (_ZONE, zones)):
        for where, text in named:
            if text is not None and not pattern.fullmatch(text):
                raise Refused("NameInvalid", f"{where} is {text[:80]!r}, which names nothing: correct it")


def check_no_legacy_operator(observed: Observation) -> None:
    """Nothing may be written then: the Services would change hands, and the nodes could not."""
    if observed.around.legacy_workload:
        raise Refused(
            "RunByAnotherOperator",
            f"the StatefulSet {observed.around.legacy_workload} is of the operator of 2017, and serves: it is left "
            "alone. Snapshot its indices and restore them into a cluster of another name; or delete its "
            "StatefulSets, its "
            "Deployment and its Services, and the nodes start anew from their volumes",
            requeue_after=60.0,
        )


def check_unique_node_sets(observed: Observation) -> None:
    """Two of one name would be one StatefulSet."""
    name, times = Counter(s.name for s in observed.hub.node_sets).most_common(1)[0]
    if times > 1:
        raise Refused("NamesCollide", f"{times} node sets are named {name}: rename all but one")


def check_roles_supported(observed: Observation) -> None:
    """A role that a version does not know stops the boot."""
    version = observed.version or OLDEST_ELASTICSEARCH
    for node_set in observed.hub.node_sets:
        if version.is_opensearch:
            _reject_roles(node_set, [r for r in node_set.roles if r not in _OPENSEARCH_ROLES], version)
        elif not version.has_data_tiers:
            _reject_roles(node_set, [r for r in node_set.roles if r in _TIERS], version, "7.10")
        if not version.has_node_roles:
            _reject_roles(node_set, [r for r in node_set.roles if r not in _BASIC_ROLES], version, "7.9")
        if "voting_only" in node_set.roles and "master" not in node_set.roles:
            raise Refused("RoleIncomplete", f"node set {node_set.name}: voting_only is for nodes with the role master")


def _reject_roles(node_set: NodeSet, unknown: list[str], version: Version, since: str = "") -> None:
    if unknown:
        came = f", which came with {since}" if since else ""
        raise Refused(
            "RoleUnknown",
            f"node set {node_set.name}: {product_name(version)} {version} has no role {format_names(unknown)}{came}",
        )


def check_quantities(observed: Observation) -> None:
    """Old resources have no schema, so amounts are checked here."""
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
                raise Refused(
                    "AmountInvalid",
                    f"{node_set.name}: {where} is {str(amount)[:40]!r}: write an amount such as 512Mi, 10Gi or 500m",
                )


def check_heap_size(observed: Observation) -> None:
    """A heap as large as the limit is killed by the kernel as soon as it fills: the JVM needs memory beside it."""
    for node_set in observed.hub.node_sets:
        limit = node_set.resources.limits.get("memory")
        found = _XMX.search(f"-Xmx{node_set.heap}" if node_set.heap else node_set.java_options)
        if limit is None or found is None:
            continue
        heap = int(found[1]) * _UNITS[found[2].lower()]
        if heap >= to_bytes(limit):
            raise Refused(
                "HeapTooLarge",
                f"{node_set.name}: a heap of {found[1]}{found[2]} does not fit into a memory limit of {limit}: give it "
                "half of the limit",
            )


def check_reserved_settings(observed: Observation) -> None:
    """A setting that two hands make is made by neither."""
    secured = (
        security_settings(observed.version or OLDEST_ELASTICSEARCH, secured=True) if observed.tls.config.secured else {}
    )
    for where, config in [("config", observed.hub.config), *((s.name, s.config) for s in observed.hub.node_sets)]:
        taken = [name for name in flatten_settings(config) if is_reserved_setting(name) or name in secured]
        if taken:
            raise Refused(
                "SettingReserved",
                f"{where}: {format_names([t[:80] for t in taken])} follows from other fields of the resource: take "
                "it out",
            )


def check_storage_size(observed: Observation) -> None:
    """A claim can grow, never shrink."""
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is None or not existing.storage_size:
            continue
        if to_bytes(group.node_set.storage.size) < to_bytes(existing.storage_size):
            raise Refused(
                "StorageShrinks",
                f"{group.node_set.name}: volumes are {existing.storage_size} and can never be made smaller: set the "
                f"size back, or add a node set with smaller volumes and then take this one away",
            )


def check_secrets_exist(observed: Observation) -> None:
    """Pods that refer to a Secret which is not there never start."""
    if observed.around.missing_secrets:
        raise Refused(
            "SecretMissing",
            f"Secret {format_names(observed.around.missing_secrets)} is not in namespace {observed.key.namespace}: "
            "create it, or take the reference out",
        )


def check_reclaim_policy(observed: Observation) -> None:
    """The API server would refuse the StorageClass."""
    policy = observed.notes.reclaim_policy
    if observed.layout.zone_classes and policy not in ("", "Delete", "Retain"):
        raise Refused("ReclaimPolicyUnknown", f"volume-reclaim-policy is {policy[:40]!r}: write Delete or Retain")


CHECKS: tuple[Callable[[Observation], None], ...] = (
    check_no_legacy_operator,
    check_name_syntax,
    check_name_lengths,
    check_unique_node_sets,
    check_version,
    check_roles_supported,
    check_required_roles,
    check_quantities,
    check_heap_size,
    check_reserved_settings,
    check_reclaim_policy,
    check_secrets_exist,
    check_storage_size,
    check_data_role_removal,
    *SECURITY_CHECKS,
)
