"""Checks that the Secrets and keys to which specs refer exist."""

from __future__ import annotations

from collections.abc import Iterator

from common.cli.connection.resource import resource_in_effect
from common.cli.doctor.findings import Check, Finding, count, join_first
from common.cli.doctor.profile import profile_of
from common.cli.doctor.survey import Namespace, all_fields
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.control.plan import Refused

SECRETS = Check("Secrets")


def check_secrets(namespace: Namespace) -> Iterator[Finding]:
    """Check the Secrets of each cluster."""
    present = set()
    findings = []
    for cluster in namespace.clusters:
        try:
            references = secret_references(cluster)
        except (CommandError, Refused) as error:
            findings.append(SECRETS.not_checked(str(error), f"Correct the spec of {cluster}."))
            continue
        for name, keys in references.items():
            secret = namespace.secret(name)
            remedy = f"Create it in namespace {namespace.name}, or correct the spec."
            if secret is None:
                findings.append(SECRETS.failed(f"Secret {name} of {cluster} does not exist", remedy))
            elif missing := sorted(keys - secret.get("data", {}).keys()):
                message = f"Secret {name} of {cluster} has no key {join_first(missing)}"
                findings.append(SECRETS.failed(message, "Add the key, or correct the spec."))
            else:
                present.add(name)
    yield from findings
    if present:
        yield SECRETS.ok(f"{count(len(present), 'referenced Secret')} found")
    elif namespace.clusters and not findings:
        yield SECRETS.ok("No spec refers to a Secret")


def secret_references(cluster: Cluster) -> dict[str, set[str]]:
    """Return the Secrets that a spec names, each with the keys that it selects. Raises CommandError or Refused."""
    resource = resource_in_effect(cluster, *cluster.application.operator().kinds)
    values = [item for _, value in all_fields(cluster.spec) for item in (value if isinstance(value, list) else [value])]
    needed = profile_of(cluster.application).secret_names(resource)
    references: dict[str, set[str]] = {n: set() for n in sorted(needed) if n in values}  # the operator creates the rest
    for name, key in selected_keys(cluster.spec):
        references.get(name, set()).add(key)
    return references


def selected_keys(spec: object) -> Iterator[tuple[str, str]]:
    """Yield the name and key of each required SecretKeySelector in a spec."""
    for field, value in all_fields(spec):
        for selector in value if isinstance(value, list) else [value]:
            if isinstance(selector, dict) and not field.startswith("configMap") and not selector.get("optional"):
                name = selector.get("name")
                key = selector.get("key")
                if name and isinstance(name, str) and isinstance(key, str):
                    yield name, key
