"""Observes managed certificates through their Secrets' annotations, and user-provided ones by parsing them."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.features.certificates import secret_annotations
from common.features.certificates.observation import ManagedCertificates, ObservedCertificate
from common.features.certificates.overlap import due_for_removal
from common.features.certificates.parse import bundle_digest, check_key_pair, parse_certificate
from common.features.certificates.secret_keys import SecretKeys
from common.features.certificates.spec import DesiredCertificates
from common.kube.objects import Secret
from common.kube.resource import SECRET
from common.resources.kind import CustomResource


def observe_managed(
    key: Key, resource: CustomResource, desired: DesiredCertificates, labels: Mapping[str, str], world: World
) -> ManagedCertificates:
    """Observe the managed certificates from the cache. `labels` identify the Secrets of this cluster."""
    names = (desired.ca_secret, *desired.secrets.values())
    found = {name: world.store(SECRET).get(key.namespace, name) for name in names}
    existing = {name: secret.metadata for name, secret in found.items() if secret is not None}
    taken = tuple(name for name, meta in existing.items() if not labels.items() <= meta.labels.items())
    usable = {
        name: meta.annotations
        for name, meta in existing.items()
        # Ignore Secrets of a deleted cluster with the same name: they will be garbage collected.
        if name not in taken and (meta.controller is None or meta.controller.uid == resource.metadata.uid)
    }
    observed = ManagedCertificates(
        authority=secret_annotations.parse_ca(usable.get(desired.ca_secret, {})),
        leaves={
            part: secret_annotations.parse_leaf(usable[name])
            for part, name in desired.secrets.items()
            if name in usable
        },
        taken=taken,
    )
    return replace(observed, removal_due=bool(due_for_removal(observed, resource.metadata.annotations, world.now)))


def observe_provided(secret: Secret, keys: SecretKeys) -> ObservedCertificate:
    """Parse and validate the certificate in a user-provided Secret. Raises InvalidCertificate."""
    info = parse_certificate(secret.data[keys.certificate])
    check_key_pair(secret.data[keys.certificate], secret.data[keys.key])
    return ObservedCertificate(
        common_name=info.common_name,
        names=info.names,
        not_before=info.not_before,
        not_after=info.not_after,
        issuer=info.issuer_key_id,
        fingerprint=info.fingerprint,
        trust=bundle_digest(secret.data[keys.ca_bundle]),
    )
