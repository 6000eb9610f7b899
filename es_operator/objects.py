"""The objects that a cluster is made of, as they shall be now."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from common.control.claim_protection import PRUNE_PROTECTION
from common.workload import names
from common.workload.budget import disruption_budget
from common.workload.owner import owner_reference
from common.workload.pod import merged
from common.workload.security import container_security, pod_security
from common.workload.templates import Templates
from es_operator.distribution import DISTRIBUTIONS
from es_operator.keystore.file import file_of, format_of, reads_ours
from es_operator.layout import (
    APPLICATION,
    GROUP_LABEL,
    MASTER_LABEL,
    OPERATOR,
    SERVING_LABEL,
    Group,
    labels_of,
    settings_file,
)  # fmt: skip
from es_operator.observation import Observation
from es_operator.rules.bootstrap import given_up, initial_masters
from es_operator.rules.settings import java_options, passing_settings, settings_of
from es_operator.rules.size import replicas_now
from es_operator.rules.storage import class_of, zone_classes
from es_operator.rules.upgrade import Release, image_that_ran, of_deployment
from es_operator.tls.files import mounts, volumes
from es_operator.tls.terms import ANNOTATION, ENTRY, written

TEMPLATES = Templates("es_operator")
USER, GROUP = 1000, 0  # of the official images: elasticsearch, in the group root
MASTERS_KEY, UUID_KEY, VERSION_KEY, IMAGE_KEY = "initial-master-nodes", "cluster-uuid", "version", "image"
GIVEN_UP_KEY = "given-up-masters"
VERSION_ANNOTATION = "triad.dev/version"
IMAGE_ANNOTATION = "triad.dev/original-image"
"""The image before the mirror was applied, so that a cluster whose upgrade is blocked follows a change of mirror."""
WHEN_SCALED_DOWN = "triad.dev/when-scaled-down"
"""Annotation of StatefulSets: what is to become of the volume of a node that was drained, also once nobody wants it."""
DEFAULTS_ANNOTATION = "triad.dev/pod-defaults"
"""Annotation of pods that have the preStop hook and the node attribute, which 0.1.0 did not set."""
TEMPLATE_HASH = "triad.dev/template-hash"
"""Annotation of workloads that still have the pod defaults of 0.1.0."""


def metadata(seen: Observation, name: str, annotations: Mapping[str, str] | None = None) -> dict[str, Any]:
    """The metadata of an owned object."""
    return {
        "name": name,
        "namespace": seen.key.namespace,
        "labels": labels_of(seen.key, seen.layout),
        **({"annotations": dict(annotations)} if annotations else {}),
        "ownerReferences": [owner_reference(seen.resource, seen.meta)],
    }


def selector(seen: Observation, **more: str) -> dict[str, str]:
    """Labels that select pods of this cluster."""
    return {**names.selector(APPLICATION, seen.key.kind, seen.key.name), **more}


def config_map(seen: Observation, now: Release) -> dict[str, Any]:
    """elasticsearch.yml of each group, and what has to be remembered."""
    data = _files_in_use(seen)
    for group in seen.layout.groups:
        made_of = _of(seen, group, now)
        lasting = settings_of(seen, group, made_of.version, old_defaults=bool(_old_template_hash(seen, group, made_of)))
        passing = passing_settings(seen, group, made_of.version)
        data[settings_file(group.name, _hash(lasting))] = lines_of({**lasting, **passing})
    masters = initial_masters(seen)
    if masters:
        data[MASTERS_KEY] = ",".join(masters)
    if never_ran := given_up(seen):
        data[GIVEN_UP_KEY] = ",".join(never_ran)
    data[UUID_KEY] = seen.cluster_uuid
    data |= written(seen.tls.terms, ENTRY)
    newest = seen.started_on
    if newest is not None:
        data |= {VERSION_KEY: str(newest), IMAGE_KEY: image_that_ran(seen, newest)}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata(seen, seen.layout.config_map), "data": data}


def services(seen: Observation) -> list[dict[str, Any]]:
    """For clients, for finding masters, and, with the names of 2017, for data nodes."""
    layout, service = seen.layout, seen.hub.service
    return TEMPLATES.render_all(
        "services",
        http_metadata=metadata(seen, layout.http_service, service.annotations),
        http_selector=_serving(seen),
        type=service.type,
        node_port=service.node_port,
        discovery_metadata=metadata(seen, layout.discovery_service),
        discovery_selector=selector(seen, **{MASTER_LABEL: "true"}),
        data_metadata=metadata(seen, layout.data_service) if layout.data_service else None,
        data_selector={**layout.user_labels, "role": "data"},
    )


def budget(seen: Observation) -> dict[str, Any]:
    """One pod at a time, and only while every shard has all its copies and every kind of node has more than one.

    One budget for all nodes: two that each allow one data node would together allow both copies of a shard.
    A cluster of one node may always be stopped: no waiting makes it better, and else no machine that it runs on could
    ever be drained. A pod is ready before its node has joined, and a missing master leaves the cluster green, so every
    node must have joined. Source: ECK #3167, #7841.
    """
    alone = seen.layout.size == 1 and not seen.leaving
    green = seen.cluster is not None and seen.cluster.health is not None and seen.cluster.health.status == "green"
    masters = sum(g.count for g in seen.layout.groups if g.node_set.master)
    holders = sum(g.count for g in seen.layout.groups if g.node_set.data)
    redundant = green and not seen.missing and masters > 1 and holders > 1
    evictable = (alone or redundant) and not seen.terminating_claims  # an eviction would delete the volume
    return disruption_budget(metadata(seen, seen.layout.budget), selector(seen), int(evictable))


def _of(seen: Observation, group: Group, now: Release) -> Release:
    return of_deployment(seen, seen.live(group), now) if group.workload == "Deployment" else now


def _old_template_hash(seen: Observation, group: Group, now: Release) -> str:
    """The hash of the group's template if it has to keep the pod defaults of 0.1.0; empty if it gets today's.

    Upgrading the operator must restart no pod. So the first reconcile records the hash, and the defaults change only
    together with an edit that changes the template anyway. A recreated workload follows the pods that it adopts.
    """
    live = seen.live(group)
    pods = [pod.old_defaults for pod in seen.pods if pod.group == group.name]
    if not (live.old_defaults if live is not None else pods and all(pods)):
        return ""
    template = pod_template(seen, group, now, _pod_labels(seen, group), old_defaults=True)
    digest = hashlib.sha256(msgspec.json.encode(template, order="sorted")).hexdigest()[:16]
    return digest if live is None or live.template_hash in ("", digest) else ""


def workloads(seen: Observation, now: Release) -> Iterator[dict[str, Any]]:
    """The StatefulSets and Deployments of all wanted groups.

    None in the place of one that is being deleted: it would be made anew as it was.
    """
    for group in seen.layout.groups:
        live = seen.live(group)
        if live is not None and live.leaving:
            continue
        labels, made_of = _pod_labels(seen, group), _of(seen, group, now)
        notes = {VERSION_ANNOTATION: str(made_of.version), **written(seen.tls.terms, ANNOTATION)}
        if seen.around.registry.image(made_of.image) != made_of.image:
            notes[IMAGE_ANNOTATION] = made_of.image
        if group.workload == "StatefulSet":
            notes[WHEN_SCALED_DOWN] = group.node_set.storage.when_scaled_down
        if old_template := _old_template_hash(seen, group, made_of):
            notes[TEMPLATE_HASH] = old_template
        common = {
            "metadata": metadata(seen, group.name, notes),
            "replicas": replicas_now(seen, group),
            "selector": selector(seen, **{GROUP_LABEL: group.name}),
            "template": pod_template(seen, group, made_of, labels, old_defaults=bool(old_template)),
        }
        if group.workload == "Deployment":
            yield TEMPLATES.render("deployment", **common)
        else:
            yield TEMPLATES.render("stateful_set", **common, **_volumes(seen, group))


def storage_classes(seen: Observation) -> Iterator[dict[str, Any]]:
    """A class named as each zone, where an older resource names a provisioner; none that exists is touched."""
    for zone, name in zone_classes(seen):
        yield TEMPLATES.render(
            "storage_class",
            name=name,
            managed_by=OPERATOR,
            provisioner=seen.notes.provisioner,
            parameters=seen.notes.class_parameters,
            reclaim_policy=seen.notes.reclaim_policy or "Delete",
            zone=zone,
        )


def pod_template(
    seen: Observation, group: Group, now: Release, labels: dict[str, str], *, old_defaults: bool = False
) -> dict[str, Any]:
    """The pods of a group, with the user's podTemplate merged over."""
    hub, node_set, layout, version = seen.hub, group.node_set, seen.layout, now.version
    config = _hash(settings_of(seen, group, version, old_defaults=old_defaults))
    security = container_security(read_only_root=False)  # the keystore is made beside elasticsearch.yml
    generated = TEMPLATES.render(
        "pod",
        labels=labels,
        config_hash=config,
        old_defaults=old_defaults,
        secure_settings=seen.keystore.settings.digest if seen.keystore is not None else "",
        plugins=plugin_installer(seen, group, now, security),
        pod_security=pod_security(USER, GROUP),
        container_security=security,
        service_account=hub.service_account_name,
        pull_secrets=[{"name": name} for name in hub.image_pull_secrets],
        pull_policy=hub.image_pull_policy,
        cluster_selector=selector(seen),
        zone=group.zone,
        zone_required=node_set.zone_placement == "Required",
        image=now.image,
        **DISTRIBUTIONS[hub.distribution].words,
        java_options=java_options(version, node_set),
        resources=node_set.resources,
        config_map=layout.config_map,
        config_key=settings_file(group.name, config),
        keystore=layout.keystore,
        keystore_file=file_of(format_of(version)),
        reads_ours=reads_ours(version),
        data_volume=layout.claim,
        data_path=layout.data_path,
        former_data="" if group.workload == "Deployment" else layout.former_data,
        ephemeral=group.workload == "Deployment",
        secured=seen.tls.terms.secured,
    )
    if seen.tls.terms.secured:
        (container,) = generated["spec"]["containers"]
        folder, *others = container["volumeMounts"]
        container["volumeMounts"] = [folder, *mounts(), *others]
        generated["spec"]["volumes"] += volumes(layout)
    return merged(generated, node_set.pod_template)


def plugin_installer(
    seen: Observation, group: Group, now: Release, security: Mapping[str, Any]
) -> dict[str, Any] | None:
    """The init container for `spec.plugins`; None where there are none."""
    if not seen.hub.plugins:
        return None
    return TEMPLATES.render(
        "plugins",
        plugins=seen.hub.plugins,
        image=now.image,
        pull_policy=seen.hub.image_pull_policy,
        security=security,
        resources=group.node_set.resources,
        **DISTRIBUTIONS[seen.hub.distribution].words,
    )


def _volumes(seen: Observation, group: Group) -> dict[str, Any]:
    """What cannot be changed once the StatefulSet exists stays as it is there."""
    live, storage = seen.live(group), group.node_set.storage
    serves_data = seen.layout.data_service and group.node_set.data
    return {
        "service": seen.layout.data_service if serves_data else seen.layout.discovery_service,
        "claim": seen.layout.claim,
        "claim_labels": {**labels_of(seen.key, seen.layout), GROUP_LABEL: group.name},
        "claim_annotations": live.claim_annotations if live else PRUNE_PROTECTION,
        "storage_size": live.storage_size if live and live.storage_size else storage.size,
        "storage_class": live.storage_class if live else class_of(seen, group),
        "when_deleted": storage.when_deleted,
    }


def _pod_labels(seen: Observation, group: Group) -> dict[str, str]:
    roles = group.node_set.roles
    labels = {**labels_of(seen.key, seen.layout), GROUP_LABEL: group.name}
    if group.node_set.master:
        labels[MASTER_LABEL] = "true"
    if set(roles) - {"master", "voting_only"} or not roles:
        labels[SERVING_LABEL] = "true"
    if seen.layout.role_label:
        labels["role"] = group.node_set.name
    return labels


def _serving(seen: Observation) -> dict[str, str]:
    """Whom clients talk to: coordinating-only nodes where there are any, else all but dedicated masters.

    Data nodes serve as long as no coordinating-only node does: the first of those may be a minute away, or for ever.
    """
    layout = seen.layout
    if layout.role_label:
        ready = {p.group for p in seen.pods if p.ready}
        coordinating = {g.name for g in layout.groups if g.count and not g.node_set.roles}
        data = {g.name for g in layout.groups if g.node_set.data}
        clients = bool(coordinating) and (not ready & data or bool(ready & coordinating))
        return {"component": layout.user_labels["component"], "role": "client" if clients else "data"}
    return selector(seen, **{SERVING_LABEL: "true"})


def _files_in_use(seen: Observation) -> dict[str, str]:
    """Those that a pod or a template still names; all of a group that is being removed, since they cannot be rebuilt.

    During an import, or with a late cache, only its PVCs or Elasticsearch may show that such a group exists.
    """
    named = {settings_file(p.group, p.config) for p in seen.pods}
    named |= {settings_file(w.name, w.config) for w in seen.workloads}
    groups = {w.name for w in seen.workloads} | {c.group for c in seen.claims if not c.drained}
    files = seen.record.files if seen.record is not None else {}
    if seen.cluster is not None and seen.cluster.formed:
        groups |= {node.name.rpartition("-")[0] for node in seen.cluster.nodes}
    elif seen.cluster_uuid:
        groups |= {key.rpartition("-")[0] for key in files}
    going = tuple(f"{name}-" for name in groups if seen.layout.group(name) is None)
    return {key: text for key, text in files.items() if key in named or key.startswith(going)}


def lines_of(settings: Mapping[str, Any]) -> str:
    """elasticsearch.yml; JSON values are YAML, so nothing that a user writes can break out of its line."""
    return "".join(f"{name}: {msgspec.json.encode(value).decode()}\n" for name, value in settings.items())


def _hash(settings: Mapping[str, Any]) -> str:
    return hashlib.sha256(lines_of(settings).encode()).hexdigest()[:16]
