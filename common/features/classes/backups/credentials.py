"""Obtains the credentials of one namespace, and refuses those that reach the backups of another."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import parse_qs

import msgspec
from msgspec.structs import astuple, replace

from common.features.classes.backups.api import MIN_SESSION_SECONDS, ClassDestination, TokenService
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.platform_secrets import PlatformSecrets, Purpose, unusable
from common.json_types import JsonDict
from common.kube.objects import Secret
from common.storage.backends.s3_sts import (
    NOT_CONFINED,
    AccessKeys,
    Folder,
    Role,
    assume_role,
    check_confinement,
    check_read_only,
)
from common.storage.failure import Failure
from common.storage.secret_keys import CA, GCS_KEY, OWN_NAMES, azure_key_name, gcs_key_name, has_key_pair, key_names
from common.storage.transfer.storage import BucketConfig
from common.workload.manifests import decode_or_none

WITHDRAWN = "withdrawn"
READ_ONLY = "read-only"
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


async def obtain(grant: Grant, place: ClassDestination, source: Secret, secrets: PlatformSecrets) -> Credentials:
    """Return credentials that the namespace may see. Raises Failure."""
    namespace = grant.namespace
    if place.gcs is not None:
        _require_own_service_account(source, await secrets.of_other_namespaces(namespace))
    if place.bucket is None:
        return Credentials(_provided(place, source))
    folder = Folder.of(bucket_config(grant, place), place.folder(grant.folder_name), source.data.get(CA, b""))
    keys = _access_keys(source)
    expires = None
    if (sts := place.sts) is not None:
        keys, expires = await assume_role(keys, _role(sts, f"triad-{namespace}", sts.seconds), folder)
    await check_confinement(keys, folder)
    return Credentials(_entries(keys) | _ca(source), expires)


async def read_reader_source(place: ClassDestination, namespace: str, secrets: PlatformSecrets) -> Secret:
    """Return the Secret from which other namespaces get the credentials for this one's backups. Raises Failure."""
    return await read_source(place, f"{namespace}.{READ_ONLY}", secrets)


async def obtain_for_reader(grant: Grant, reader: str, source: Secret, secrets: PlatformSecrets) -> Credentials:
    """Return credentials that can only read the backups of the grant's cluster. Raises Failure.

    Nothing revokes a session, so it is as short as possible.
    """
    place = grant.backups.destination
    if place.gcs is not None:
        _require_own_service_account(source, await secrets.of_other_namespaces(f"{grant.namespace}.{READ_ONLY}"))
    if place.azure is not None:
        _require_read_only_token(source)
    if place.bucket is None:
        return Credentials(_provided(place, source))
    own = Folder.of(bucket_config(grant, place), grant.destination(place).prefix or "", source.data.get(CA, b""))
    keys = _access_keys(source)
    expires = None
    if place.sts is None:
        await check_confinement(keys, replace(own, path=place.folder(grant.folder_name)))
    else:
        role = replace(_role(place.sts, f"triad-{reader}", MIN_SESSION_SECONDS), read_only=True)
        keys, expires = await assume_role(keys, role, own)
        await check_confinement(keys, own)
    await check_read_only(keys, own)
    return Credentials(_entries(keys) | _ca(source), expires)


async def for_operator(grant: Grant, place: ClassDestination, path: str, source: Secret) -> dict[str, bytes]:
    """Return credentials that reach a folder, and that the operator keeps to itself. Raises Failure."""
    if place.sts is None:
        return _provided(place, source)
    folder = Folder.of(bucket_config(grant, place), path, source.data.get(CA, b""))
    keys, _ = await assume_role(_access_keys(source), _role(place.sts, "triad", MIN_SESSION_SECONDS), folder)
    return _entries(keys) | _ca(source)


def bucket_config(grant: Grant, place: ClassDestination) -> BucketConfig:
    """Return how the operator itself reaches a destination."""
    to = grant.destination(place)
    return BucketConfig(
        provider=to.provider,
        account=to.azure.account if to.azure else "",
        bucket=to.name,
        endpoint=to.endpoint or "",
        region=to.region or "",
        virtual_host=to.virtual_host,
        encryption=to.encryption.algorithm if to.encryption else "",
        kms_key_id=(to.encryption.kms_key_id or "") if to.encryption else "",
    )


def withdrawn(data: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the entries of a Secret with credentials that no server accepts.

    They stay well formed, because Elasticsearch does not start otherwise. Deleting the Secret would not do: a running
    pod keeps its files.
    """
    if GCS_KEY in data:
        key = (decode_or_none(data[GCS_KEY], JsonDict) or {}) | {"client_email": f"{WITHDRAWN}@triad.invalid"}
        return {**data, GCS_KEY: msgspec.json.encode(key)}
    token = WITHDRAWN if azure_key_name(data) is None else f"sr=c&sig={WITHDRAWN}"
    return {name: value if name == CA else token.encode() for name, value in data.items()}


def is_withdrawn(data: Mapping[str, bytes]) -> bool:
    """Whether these entries are a result of `withdrawn`."""
    return bool(data.keys() - {CA}) and withdrawn(data) == data


def _provided(place: ClassDestination, source: Secret) -> dict[str, bytes]:
    if place.azure is not None:
        return _container_token(source) | _ca(source)
    if place.gcs is not None:
        return _service_account_key(source) | _ca(source)
    return _entries(_access_keys(source)) | _ca(source)


def _role(sts: TokenService, session: str, seconds: int) -> Role:
    name = session[:MAX_SESSION_NAME_LENGTH]
    return Role(session_name=name, seconds=seconds, arn=sts.role_arn or "", endpoint=sts.endpoint or "")


def _entries(keys: AccessKeys) -> dict[str, bytes]:
    return {name: value.encode() for name, value in zip(OWN_NAMES, astuple(keys), strict=True) if value}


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


def _require_read_only_token(source: Secret) -> None:
    """A token without permissions takes them from a policy, which can change."""
    (token,) = _container_token(source).values()
    if parse_qs(_text(token).removeprefix("?")).get("sp") not in (["rl"], ["lr"]):
        raise unusable(source, "needs a sas-token that permits only reading and listing (sp=rl)")


def _service_account_key(source: Secret) -> dict[str, bytes]:
    if not _service_account(source.data):
        raise unusable(source, f"needs a service account key as {GCS_KEY}")
    return {GCS_KEY: source.data[gcs_key_name(source.data) or GCS_KEY]}


def _require_own_service_account(source: Secret, others: list[Secret]) -> None:
    account = _service_account(source.data)
    if account and account in (_service_account(other.data) for other in others):
        raise Failure(NOT_CONFINED, f"Secret {source.metadata.name} has the same service account as another namespace")


def _service_account(data: Mapping[str, bytes]) -> str:
    key = decode_or_none(data.get(gcs_key_name(data) or GCS_KEY, b""), JsonDict) or {}
    return str(key.get("client_email", ""))


def _ca(source: Secret) -> dict[str, bytes]:
    return {CA: source.data[CA]} if source.data.get(CA) else {}


def _text(value: bytes) -> str:
    return value.decode(errors="replace").strip()
