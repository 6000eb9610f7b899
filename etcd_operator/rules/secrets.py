"""Which Secrets the garbage collector may delete with the resource."""

from __future__ import annotations

from common.control.plan import Plan, Step
from etcd_operator.calls import SetSecretOwner
from etcd_operator.observation import Observation
from etcd_operator.references import credential_secrets


def set_secret_owners(seen: Observation) -> Plan | None:
    """Keep the CA and the root password as long as the volumes, and adopt other Secrets that lost their owner.

    Deleting the CRD deletes every resource. A cluster that is then recreated over its volumes must still accept the
    credentials that its clients hold.
    """
    retained = not seen.ephemeral and seen.spec.storage.when_deleted == "Retain"
    unowned = credential_secrets(seen.key.name) if retained else ()
    issued = seen.tls.terms.secrets if seen.tls.terms.mode == "Own" else ()
    steps = []
    for secret in seen.secrets:
        if secret.name not in (*credential_secrets(seen.key.name), *issued):
            continue
        owners, owned = [owner.uid for owner in secret.owner_references], secret.name not in unowned
        if owners == ([] if owned else [seen.meta.uid]):
            why = f"Secret {secret.name} is {'deleted with the resource' if owned else 'kept with the volumes'}"
            steps.append(Step(SetSecretOwner(secret.name, secret.resource_version, owned), why, quiet=True))
    return Plan(steps=tuple(steps)) if steps else None
