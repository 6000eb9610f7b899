"""Reads what a live import needs from Kubernetes: the source's credentials, and objects that are in the way."""

from __future__ import annotations

from collections.abc import Mapping
from urllib.parse import urlsplit

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import CONFIG_MAP, POD, PVC, SERVICE, STATEFUL_SET, Object, RawObject, World
from common.sdk.backups import find_missing_secrets
from common.sdk.kube import DISRUPTION_BUDGET, Lookup, LookupForbidden
from common.sdk.workload import MANAGED_BY_LABEL, decode_spec
from etcd_operator.api.v1_import import ImportFrom
from etcd_operator.auth.login import password_text, with_passwords
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe_resources import cluster_keys
from etcd_operator.live_import.objects import import_secrets
from etcd_operator.live_import.observation import SourceObservation
from etcd_operator.restore.observe import read_record
from etcd_operator.tls.keys import ACCEPTED_SECRET_KEYS, find_secret_keys
from etcd_operator.tls.observation import Credentials
from etcd_operator.workload.names import DATA_VOLUME, OPERATOR, object_labels


async def source_access(
    observed: Observation, requested: ImportFrom, world: World
) -> tuple[Credentials | None, SourceObservation]:
    """Return the credentials for the source, and what is wrong with the Secrets that hold them."""
    namespace = observed.key.namespace
    auth = observed.spec.auth
    source = SourceObservation(
        missing_secrets=find_missing_secrets(observed.key, world, import_secrets(observed.spec, requested))
    )
    tls = None
    if requested.uses_tls and requested.client_secret:
        secret = await world.secret(namespace, requested.client_secret)
        tls, keys = _client_certificate(secret.data if secret is not None else {})
        problem = f"spec.importFrom.clientSecret: Secret {requested.client_secret} needs the key ca.crt; add it"
        source = replace(source, tls_keys=keys, problem="" if tls else problem)
    elif requested.uses_tls:
        tls = observed.credentials
        if tls is None or not tls.ca_bundle:
            problem = "spec.importFrom.clientSecret: https endpoints need a Secret with the source's ca.crt; set it"
            source = replace(source, problem=problem)
    login = auth.root_password_secret if auth is not None else None
    secret = await world.secret(namespace, login.name) if login is not None else None
    if login is None or secret is None or not secret.data.get(login.key):
        return tls, source
    # The source may issue another kind of token than the new members.
    return with_passwords(tls, f"{observed.meta.uid}/source", [password_text(secret.data[login.key])]), source


def _client_certificate(data: Mapping[str, bytes]) -> tuple[Credentials | None, tuple[str, ...]]:
    """Return a CA with or without a client certificate, and the keys that hold them."""
    if (keys := find_secret_keys("client", data)) is not None:
        ca_bundle = data[keys.ca_bundle]
        certificate = data[keys.certificate]
        key = data[keys.key]
        return Credentials(ca_bundle=ca_bundle, server_name="", certificate=certificate, key=key), tuple(keys.all)
    ca = next((keys.ca_bundle for keys in ACCEPTED_SECRET_KEYS["client"] if data.get(keys.ca_bundle)), None)
    return (None, ()) if ca is None else (Credentials(ca_bundle=data[ca], server_name=""), (ca,))


class _ServiceSpec(Struct):
    selector: dict[str, str] = {}


async def find_conflicts(observed: Observation, requested: ImportFrom, lookup: Lookup | None) -> tuple[str, ...]:
    """Return messages about objects that this cluster would adopt, and Services that would adopt its pods."""
    if lookup is None:
        return ()
    name = observed.key.name
    namespace = observed.key.namespace
    pods = [observed.pod_name(i) for i in range(observed.spec.size)]
    needed = [
        (STATEFUL_SET, name), (SERVICE, name), (SERVICE, f"{name}-client"), (DISRUPTION_BUDGET, name),
        (CONFIG_MAP, f"{name}-members"), *((POD, pod) for pod in pods),
        *((PVC, f"{DATA_VOLUME}-{pod}") for pod in pods),
    ]  # fmt: skip
    hosts = [(urlsplit(url).hostname or "").split(".") for url in requested.endpoints]
    conflicts = []
    try:
        for kind, candidate in needed:
            found = await lookup.get(kind, namespace, candidate, RawObject if kind == SERVICE else Object)
            if found is not None and found.metadata.labels.get(MANAGED_BY_LABEL) != OPERATOR:
                conflicts.append(
                    f"{kind.kind} {candidate} already exists, and an import never adopts an object; create the "
                    "EtcdCluster under another name"
                )
        for candidate in sorted(
            {label for labels in hosts for label in labels[:2] if label} - {name, f"{name}-client"}
        ):
            service = await lookup.get(SERVICE, namespace, candidate, RawObject)
            if isinstance(service, RawObject):
                selector = decode_spec(service, _ServiceSpec).selector
                if selector and selector.items() <= object_labels(observed.key).items():
                    conflicts.append(
                        f"Service {candidate} would also select the new pods and send clients to a learner; narrow its "
                        "selector, or create the EtcdCluster under another name or in another namespace"
                    )
    except LookupForbidden as forbidden:
        conflicts.append(f"Cannot check whether {forbidden} exists; give the operator the right to get it")
    return tuple(conflicts)


def find_manager(observed: Observation, world: World) -> str:
    """Return another cluster resource whose record lists the source's cluster ID and one of its members."""
    urls = {member.url for member in observed.members}
    for key in cluster_keys(world) if urls else ():
        record = read_record(world.store(CONFIG_MAP).get(key.namespace, f"{key.name}-members"))
        same = key != observed.key and record.cluster_id in (0, observed.cluster_id)
        if same and any(url in urls for _, url in record.initial_cluster):
            return f"{key.namespace}/{key.name}"
    return ""
