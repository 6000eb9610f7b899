"""Which Secrets the garbage collector may delete with the resource."""

from __future__ import annotations

from common.sdk import Plan, Step
from common.sdk.kube import PREEXISTING
from etcd_operator.cluster.calls import SetSecretOwner
from etcd_operator.cluster.observation import Observation
from etcd_operator.workload.secrets import credential_secrets


def set_secret_owners(observed: Observation) -> Plan | None:
    """Keep the CA and the root password as long as the volumes, and adopt other Secrets that lost their owner.

    Deleting the CRD deletes every resource. A cluster that is then recreated over its volumes must still accept the
    credentials that its clients hold.
    """
    retained = not observed.ephemeral and observed.spec.storage.when_deleted == "Retain"
    unowned = credential_secrets(observed.key.name) if retained else ()
    issued = observed.tls.config.secrets if observed.tls.config.mode == "Own" else ()
    steps = []
    for secret in observed.secrets:
        if secret.name not in (*credential_secrets(observed.key.name), *issued) or PREEXISTING in secret.annotations:
            continue
        owners = [owner.uid for owner in secret.owner_references]
        owned = secret.name not in unowned
        if owners == ([] if owned else [observed.meta.uid]):
            message = f"Secret {secret.name} is {'deleted with the resource' if owned else 'kept with the volumes'}"
            steps.append(Step(SetSecretOwner(secret.name, secret.resource_version, owned), message, quiet=True))
    return Plan(steps=tuple(steps)) if steps else None
