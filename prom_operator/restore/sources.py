"""Gives one restore Job access to several destinations. Pure."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec
from msgspec.structs import replace

from common.sdk import Destination
from common.sdk.backups import SECRETS_DIRECTORY, JobTemplate, SecretMount, access_patch, format_args, without_empty
from common.sdk.workload import merge_pod_template
from prom_operator.api.v1_restore import RecoverySource
from prom_operator.backup.job_results import RestoreSource


def with_sources(template: JobTemplate, sources: Sequence[RecoverySource]) -> JobTemplate:
    """Add a `--source` for each source that the Job can read, with its Secrets, identity and PVC."""
    secrets = dict(template.secrets)
    patch = template.pod_patch
    encoded = []

    def mount(secret: str | None) -> str:
        if secret is None:
            return ""
        name = next((name for name, mounted in secrets.items() if mounted.secret == secret), f"source-{len(secrets)}")
        secrets[name] = SecretMount(secret)
        return f"{SECRETS_DIRECTORY}/{name}"

    for source in readable_sources(sources):
        destination = source.destination
        keys = destination.client_encryption.secret_name if destination.client_encryption else None
        access = destination.options(mount(destination.secret_name), mount(keys))
        place = without_empty({"bucket": destination.name, "path-style": destination.path_style, **access})
        prefix = (destination.prefix or "").strip("/")
        option = RestoreSource(place=place, prefix=prefix, ids=tuple(source.ids), until=source.until)
        encoded.append(msgspec.json.encode(option).decode())
        patch = merge_pod_template(patch, access_patch(replace(destination, client_encryption=None), template.program))
    arguments = [*template.arguments, *format_args({"source": encoded})]
    return replace(template, arguments=arguments, secrets=secrets, pod_patch=patch)


def readable_sources(sources: Sequence[RecoverySource]) -> list[RecoverySource]:
    """Return the sources that one pod can read. It has the identity of the first that needs one."""
    identities = [_identity(source.destination) for source in sources]
    own = next(filter(None, identities), None)
    return [source for source, identity in zip(sources, identities, strict=True) if identity in (None, own)]


def _identity(destination: Destination) -> tuple[object, ...] | None:
    """Return None if any pod that mounts its Secret or PVC can read it."""
    identity = (destination.service_account_name, destination.web_identity)
    return None if (destination.secret_name or destination.volume) and not any(identity) else identity
