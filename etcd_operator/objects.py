"""The objects a cluster is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from common.control.claim_protection import template_annotations
from common.control.operator import Key
from common.resources.fields import Resources
from common.workload.budget import disruption_budget
from common.workload.names import labels, selector
from common.workload.owner import owner_reference
from common.workload.pod import merged
from common.workload.quantity import QuantityError, parse, to_bytes
from common.workload.security import container_security, pod_security
from common.workload.templates import Templates
from etcd_operator import flags
from etcd_operator.api.v1 import EtcdClusterSpec, Storage
from etcd_operator.care.notes import Notes
from etcd_operator.care.notes import written as notes_written
from etcd_operator.evidence import holds_last_copy
from etcd_operator.observation import Observation
from etcd_operator.old_log import options_for
from etcd_operator.record import Record, written
from etcd_operator.restore.containers import with_restore, with_tidying
from etcd_operator.restore.course import template_of, tidies_at_start
from etcd_operator.restore.progress import Restoration
from etcd_operator.tls import cert_manager, pods, terms
from etcd_operator.tls.arguments import arguments as tls_arguments
from etcd_operator.versions import Version

OPERATOR = "etcd-operator"
APPLICATION = "etcd"
USER = 65532
"""The user that etcd runs as; its image asks for none."""
VERSION_NOTE = "triad.dev/etcd-version"
IMAGE_NOTE = "triad.dev/etcd-image"
"""Annotations of the StatefulSet: what its template runs, for when the resource asks for something it may not have."""
CLAIM_NOTE = "triad.dev/etcd-claim"
"""Likewise, the claim that its claim template was made for."""
CLAIM = "data"
LEAST = Resources(requests={"cpu": "100m", "memory": "128Mi"})
"""Set aside for a member where the resource says nothing. Pods without any request share what others leave: on a busy
machine members then miss their heartbeats, and are restarted by their own probes."""
_EMPTY_DIR = {"name": CLAIM, "emptyDir": {}}
_TEMPLATES = Templates("etcd_operator")
Manifest = dict[str, Any]


def image_of(spec: EtcdClusterSpec, version: Version) -> str:
    """The image of a version; upstream's tags begin with a v."""
    return spec.image or f"{spec.repository}:v{version}"


def pod_labels(seen: Observation) -> dict[str, str]:
    """Labels of the pods: the common ones, and the two that users' own selectors have used since 2017."""
    return object_labels(seen.key)


def object_labels(key: Key) -> dict[str, str]:
    """The same for whatever belongs to a cluster."""
    return {**labels(OPERATOR, APPLICATION, key.kind, key.name), **_known(key)}


def pod_selector(seen: Observation) -> dict[str, str]:
    """What selects them."""
    return {**selector(APPLICATION, seen.key.kind, seen.key.name), **_known(seen.key)}


def _known(key: Key) -> dict[str, str]:
    return {"app": APPLICATION, "etcd_cluster": key.name}


def domain_of(key_name: str, namespace: str, cluster_domain: str | None) -> str:
    """Domain of the members' names; without a cluster domain the pods' search path completes it."""
    suffix = f".{cluster_domain.strip('.')}" if cluster_domain else ""
    return f"{key_name}.{namespace}.svc{suffix}"


def peer_url(seen: Observation, ordinal: int) -> str:
    """The URL that a member is known by to its peers: a name, since pods' addresses change."""
    domain = domain_of(seen.key.name, seen.key.namespace, seen.spec.cluster_domain)
    return f"{seen.tls.terms.peer_scheme}://{seen.pod_name(ordinal)}.{domain}:{flags.PEER_PORT}"


def claim_spec(storage: Storage) -> dict[str, Any]:
    """The claim of one member."""
    spec: dict[str, Any] = {
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": storage.size}},
    }
    if storage.storage_class_name is not None:
        spec["storageClassName"] = storage.storage_class_name
    if storage.claim_spec is not None:
        return {"accessModes": ["ReadWriteOnce"], **storage.claim_spec}
    return spec


def members(seen: Observation, record: Record) -> Manifest:
    """The ConfigMap that pods start by, and the record of their volumes and of restores."""
    return _TEMPLATES.render("members", **_shared(seen), data=written(record))


def notes(seen: Observation, notes: Notes) -> Manifest:
    """The ConfigMap of what healing and maintenance note for later looks."""
    return _TEMPLATES.render("notes", **_shared(seen), data=notes_written(notes))


def certificate_secret(
    key: Key, owner: Mapping[str, Any] | None, name: str, annotations: Mapping[str, str], data: Mapping[str, str]
) -> Manifest:
    """A Secret with a certificate. Only effects ask for one: no plan holds a key."""
    return _TEMPLATES.render(
        "certificate_secret", name=name, namespace=key.namespace, labels=object_labels(key), annotations=annotations,
        owner=owner, data=data,
    )  # fmt: skip


def password_secret(key: Key, owner: Mapping[str, Any] | None, name: str, data: Mapping[str, str]) -> Manifest:
    """A Secret with a password. Only effects ask for one."""
    return _TEMPLATES.render(
        "password_secret", name=name, namespace=key.namespace, labels=object_labels(key), owner=owner, data=data
    )


def auth_notes(key: Key, owner: Mapping[str, Any], name: str, data: Mapping[str, str]) -> Manifest:
    """What is written down of users and roles."""
    return _TEMPLATES.render(
        "auth", name=name, namespace=key.namespace, labels=object_labels(key), owner=owner, data=data
    )


def _shared(seen: Observation) -> dict[str, Any]:
    return {
        "name": seen.key.name,
        "namespace": seen.key.namespace,
        "labels": pod_labels(seen),
        "selector": pod_selector(seen),
        "owner": owner_reference(seen.resource, seen.meta),
    }


def size_of(claim: Mapping[str, Any]) -> int | None:
    """Bytes that a claim spec asks for; None where it does not say. Raises QuantityError."""
    size = ((claim.get("resources") or {}).get("requests") or {}).get("storage")
    return None if size is None else to_bytes(size)


class Objects:
    """Builds the manifests of one cluster, each when it is asked for."""

    def __init__(self, seen: Observation, record: Record, replicas: int, version: Version, image: str) -> None:
        self._seen = seen
        self._record = record
        self._replicas = replicas
        self._version = version
        self._image = image
        self._shared = _shared(seen)

    def __iter__(self) -> Iterator[Manifest]:
        yield self.members()
        yield self.headless_service()
        yield self.client_service()
        yield self.budget()
        yield from self.certificates()
        if self._seen.stateful_set is not None or not self._seen.tls.pending:
            yield self.stateful_set()
        if self._seen.monitored:
            yield self.pod_monitor()

    def members(self) -> Manifest:
        """The ConfigMap that pods start by, and the record of their volumes."""
        return members(self._seen, self._record)

    def certificates(self) -> Iterator[Manifest]:
        """What cert-manager is asked for."""
        seen = self._seen
        if seen.tls.terms.mode == "CertManager" and seen.tls.issuer_served:
            metadata = {k: self._shared[k] for k in ("namespace", "labels")}
            metadata["ownerReferences"] = [self._shared["owner"]]
            yield from cert_manager.certificates(seen.key, seen.spec, seen.tls.terms, metadata)

    def headless_service(self) -> Manifest:
        """Gives each member its name."""
        return _TEMPLATES.render("headless_service", **self._shared)

    def client_service(self) -> Manifest:
        """Where clients connect."""
        return _TEMPLATES.render("client_service", **self._shared)

    def budget(self) -> Manifest:
        """As many evictions as leave a quorum. A single member may move, unless its PVC is being deleted."""
        spare = max(0, self._replicas - 1) // 2
        if self._replicas == 1 and not self._seen.ephemeral:
            spare = 1
        pinned = any(holds_last_copy(self._seen, pod.name) for pod in self._seen.pods)
        metadata = {
            "name": self._seen.key.name,
            "namespace": self._seen.key.namespace,
            "labels": self._shared["labels"],
            "ownerReferences": [self._shared["owner"]],
        }
        budget = disruption_budget(metadata, self._shared["selector"], 0 if pinned else spare)
        if self._seen.ephemeral or pinned:
            # A pod that is not ready still holds the only copy of its member's data.
            del budget["spec"]["unhealthyPodEvictionPolicy"]
        return budget

    def pod_monitor(self) -> Manifest:
        """Lets a Prometheus find the members."""
        port = "metrics" if flags.health(self._version).port == flags.METRICS_PORT else "client"
        return _TEMPLATES.render("pod_monitor", **self._shared, port=port)

    def stateful_set(self) -> Manifest:
        """The members."""
        storage = self._seen.spec.storage
        return _TEMPLATES.render(
            "stateful_set",
            **self._shared,
            annotations={VERSION_NOTE: str(self._version), IMAGE_NOTE: self._image, **self._asked(), **self._terms()},
            replicas=self._replicas,
            template=self._pod_template(),
            claim=None if self._seen.ephemeral else self._claim(),
            when_deleted=storage.when_deleted,
            claim_notes=self._claim_annotations(),
        )

    def _claim_annotations(self) -> dict[str, str]:
        live = self._seen.stateful_set
        protection = template_annotations(None) if live is None else live.prune_protection
        return {**protection, **({terms.NOTE: terms.PEERS} if self._seen.tls.terms.peer else {})}

    def _token(self) -> str:
        """A recreated resource has a new UID, which must not restart the members."""
        live = self._seen.stateful_set
        return (live.token if live is not None else "") or f"{self._seen.key.name}-{self._seen.meta.uid}"

    def _terms(self) -> dict[str, str]:
        holding = self._seen.tls.terms
        return {} if holding.mode == "Off" else {terms.NOTE: terms.written(holding)}

    def _asked(self) -> dict[str, str]:
        """As long as a StatefulSet lives its claim template does, and so does the note."""
        made = self._seen.stateful_set
        asked = made.asked if made is not None else claim_spec(self._seen.spec.storage)
        if self._seen.ephemeral or asked is None:
            return {}
        return {CLAIM_NOTE: msgspec.json.encode(asked, order="sorted").decode()}

    def _claim(self) -> dict[str, Any]:
        """A StatefulSet's claim templates can never be changed: one that asks for something else stays as it is."""
        wanted = claim_spec(self._seen.spec.storage)
        made = self._seen.stateful_set
        if made is None or made.claim_spec is None or covers(made.claim_spec, wanted):
            return wanted
        return made.claim_spec

    def _pod_template(self) -> dict[str, Any]:
        seen = self._seen
        user = seen.spec.pod_template
        options = options_for(self._version, seen.spec.etcd, self._record)
        generated = _TEMPLATES.render(
            "pod",
            **self._shared,
            image=self._image,
            domain=domain_of(seen.key.name, seen.key.namespace, seen.spec.cluster_domain),
            token=self._token(),
            flags=[
                *flags.arguments(self._version, options, frozenset(environment(user))),
                *tls_arguments(seen.tls.terms, self._version, seen.key, seen.spec),
            ],
            peer_scheme=seen.tls.terms.peer_scheme,
            client_scheme=seen.tls.terms.client_scheme,
            notes=pods.member_notes(seen.tls),
            mounts=pods.member_mounts(seen.tls),
            volumes=[*pods.member_volumes(seen.tls), *([_EMPTY_DIR] if seen.ephemeral else [])],
            health=flags.health(self._version, secured=bool(seen.tls.terms.server)),
            resources=seen.spec.resources if seen.spec.resources != Resources() else LEAST,
            pod_security=pod_security(USER),
            container_security=container_security(),
        )
        if (one := template_of(self._record.recovery)) is not None:
            generated = self._restoring(generated, one)
        elif tidies_at_start(seen, self._record.recovery):
            generated = with_tidying(generated, self._restore_image())
        return merged(generated, user)

    def _restoring(self, pod: Manifest, one: Restoration) -> Manifest:
        """A member's pod that is restored first."""
        seen = self._seen
        urls = [peer_url(seen, i) for i in range(len(one.members))]
        return with_restore(
            pod, one, name=seen.key.name, image=self._image, operators_image=self._restore_image(),
            version=self._version, urls=urls, own_url=urls[0].replace(seen.pod_name(0), "$(POD_NAME)", 1),
        )  # fmt: skip

    def _restore_image(self) -> str:
        """A finished restore keeps its image, or every operator upgrade would replace the ephemeral members."""
        live = self._seen.stateful_set
        if self._record.recovery.restoring is None and live is not None and live.restore_image:
            return live.restore_image
        return self._seen.restores.image


def covers(present: Any, wanted: Any) -> bool:
    """All that is wanted is there; the API server fills in more. Amounts count by value: 1Gi is 1024Mi."""
    if isinstance(wanted, Mapping):
        return isinstance(present, Mapping) and all(covers(present.get(k), v) for k, v in wanted.items())
    if present == wanted:
        return True
    try:
        return parse(present) == parse(wanted)
    except QuantityError:
        return False


def environment(pod_template: Mapping[str, Any]) -> dict[str, str]:
    """The variables that the user gives to etcd's container; empty those whose value stands elsewhere."""
    spec = pod_template.get("spec")
    containers = spec.get("containers") if isinstance(spec, Mapping) else None
    found = {}
    for container in containers if isinstance(containers, list) else []:
        if isinstance(container, Mapping) and container.get("name") == "etcd":
            variables = container.get("env")
            for variable in variables if isinstance(variables, list) else []:
                if isinstance(variable, Mapping) and isinstance(variable.get("name"), str):
                    found[variable["name"]] = str(variable.get("value", ""))
    return found
