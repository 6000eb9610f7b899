"""Obtains the credentials of one namespace, and refuses those that reach the backups of another."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import parse_qs

from msgspec.structs import astuple

from common.features.classes.backups.api import ClassDestination
from common.features.classes.backups.platform_secrets import PlatformSecrets, Purpose, unusable
from common.json_types import JsonDict
from common.kube.objects import Secret
from common.storage.backends.s3_sts import NOT_CONFINED, AccessKeys, Folder, Role, assume_role, check_confinement
from common.storage.failure import Failure
from common.storage.secret_keys import CA, GCS_KEY, OWN_NAMES, azure_key_name, gcs_key_name, has_key_pair, key_names
from common.workload.manifests import decode_or_none

DEFAULT_REGION = "us-east-1"
MAX_SESSION_NAME_LENGTH = 64


class Credentials(NamedTuple):
    """The entries of a destination's Secret."""

    data: dict[str, bytes]
    expires: float | None = None


async def read_source(place: ClassDestination, namespace: str, secrets: PlatformSecrets) -> Secret:
    """Return the Secret from which the credentials of a namespace come. Raises Failure."""
    if place.namespace_secrets is not None:
        return await secrets.read(f"{place.namespace_secrets.name}.{namespace}", Purpose.NAMESPACE)
    return await secrets.read(place.sts.secret_name if place.sts else "", Purpose.STS)


async def obtain(place: ClassDestination, namespace: str, source: Secret, secrets: PlatformSecrets) -> Credentials:
    """Return credentials that the namespace may see. Raises Failure."""
    if place.azure is not None:
        return Credentials(_container_token(source) | _ca(source))
    if place.gcs is not None:
        return Credentials(_own_service_account(source, await secrets.of_other_namespaces(namespace)) | _ca(source))
    folder = Folder(
        bucket=place.bucket or "",
        path=place.folder(namespace),
        region=place.region or DEFAULT_REGION,
        endpoint=place.endpoint or "",
        virtual_host=place.path_style is False,
        ca=_text(source.data.get(CA, b"")),
    )
    keys = _access_keys(source)
    expires = None
    if (sts := place.sts) is not None:
        session = f"triad-{namespace}"[:MAX_SESSION_NAME_LENGTH]
        role = Role(session_name=session, seconds=sts.seconds, arn=sts.role_arn or "", endpoint=sts.endpoint or "")
        keys, expires = await assume_role(keys, role, folder)
    await check_confinement(keys, folder)
    entries = {name: value.encode() for name, value in zip(OWN_NAMES, astuple(keys), strict=True) if value}
    return Credentials(entries | _ca(source), expires)


def _access_keys(source: Secret) -> AccessKeys:
    present = [name for name, value in source.data.items() if value]
    if not has_key_pair(present):
        raise unusable(source, "needs access-key and secret-key")
    return AccessKeys(*(_text(source.data[name]) for name in key_names(present).values()))


def _container_token(source: Secret) -> dict[str, bytes]:
    """The signature of such a token covers the container's name, so it is valid for no other."""
    kind, name = azure_key_name(source.data) or ("", "")
    if kind != "sas_token" or parse_qs(_text(source.data[name]).removeprefix("?")).get("sr") != ["c"]:
        raise unusable(source, "needs a sas-token for one container, because other keys reach the whole account")
    return {name: source.data[name]}


def _own_service_account(source: Secret, others: list[Secret]) -> dict[str, bytes]:
    account = _service_account(source.data)
    if not account:
        raise unusable(source, f"needs a service account key as {GCS_KEY}")
    if account in (_service_account(other.data) for other in others):
        raise Failure(NOT_CONFINED, f"Secret {source.metadata.name} has the same service account as another namespace")
    return {GCS_KEY: source.data[gcs_key_name(source.data) or GCS_KEY]}


def _service_account(data: Mapping[str, bytes]) -> str:
    key = decode_or_none(data.get(gcs_key_name(data) or GCS_KEY, b""), JsonDict) or {}
    return str(key.get("client_email", ""))


def _ca(source: Secret) -> dict[str, bytes]:
    return {CA: source.data[CA]} if source.data.get(CA) else {}


def _text(value: bytes) -> str:
    return value.decode(errors="replace").strip()
