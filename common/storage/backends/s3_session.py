"""A boto3 session with the keys from the destination's Secret, or else with the pod's identity.

boto3's own chain finds web identity (IRSA), container credentials (EKS Pod Identity) and instance roles. It renews
them before each request as needed and reads the token file again, so an upload can outlast them.
"""

from __future__ import annotations

import functools
import gzip
import json
import os
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Any

from common.json_types import JsonDict, JsonMapping
from common.storage import failure
from common.storage.failure import Failure
from common.storage.runtime import mounted_secret
from common.storage.secret_keys import ALL_KEY_NAMES, CREDENTIAL_SETTINGS, OWN_NAMES, key_names
from common.storage.transfer.s3_errors import ServerError, role_failure, sts_unreachable

_AWS_FILES = {"credentials": "AWS_SHARED_CREDENTIALS_FILE", "config": "AWS_CONFIG_FILE"}


class AwsSecret(mounted_secret.MountedSecret):
    """The files of an S3 destination's Secret."""

    @property
    def static_keys(self) -> list[str]:
        """The names of the files with static keys that conflict with a web identity."""
        return [name for name in (*OWN_NAMES, "credentials") if self.path(name) is not None]

    def use_aws_files(self) -> None:
        """Make boto3 use the AWS files from the Secret instead of those in a home directory."""
        if self.directory:
            os.environ.update({variable: str(Path(self.directory, name)) for name, variable in _AWS_FILES.items()})
        if self.path("credentials") is not None:
            # boto3 would prefer the role that EKS injects for the application's ServiceAccount, which Jobs inherit.
            os.environ.pop("AWS_WEB_IDENTITY_TOKEN_FILE", None)


def create_session(secret: AwsSecret, config: object, *, web_identity: bool) -> Any:
    """Return a session whose requests to STS use the timeouts and retries of `config`."""
    import boto3
    import botocore.session

    if web_identity:
        _require_web_identity(secret)
    secret.use_aws_files()
    core = botocore.session.get_session()
    core.register_component("data_loader", _model_loader())
    core.get_component("response_parser_factory").set_parser_defaults(timestamp_parser=_parse_timestamp)
    core.set_default_client_config(config)
    if secret.ca is not None and os.environ.get("AWS_ENDPOINT_URL_STS"):  # AWS's own STS has a public CA
        core.set_config_variable("ca_bundle", secret.ca)
    # Roles are assumed in the middle of an S3 call, whose error would otherwise be blamed on the bucket.
    core.register("after-call.sts.AssumeRoleWithWebIdentity", _raise_if_refused)
    core.register("after-call-error.sts", _raise_unreachable)
    present = () if web_identity else [name for name in (*ALL_KEY_NAMES, *_AWS_FILES) if secret.path(name)]
    names = key_names(present)
    if len(names) == len(CREDENTIAL_SETTINGS):
        core.get_component("credential_provider").insert_before("env", _session_provider(secret, list(names.values())))
        return boto3.session.Session(botocore_session=core)
    paths = {argument: secret.path(name) for argument, name in names.items()}
    keys = {argument: path.read_text(encoding="utf-8").strip() for argument, path in paths.items() if path is not None}
    return boto3.session.Session(botocore_session=core, **keys)


def _session_provider(secret: AwsSecret, names: Sequence[str]) -> object:
    """Return a provider that reads temporary keys for each request, because a transfer can outlast them."""
    from botocore.credentials import CredentialProvider, Credentials, ReadOnlyCredentials

    class MountedCredentials(Credentials):  # type: ignore[misc]
        def get_frozen_credentials(self) -> object:
            return ReadOnlyCredentials(*secret.consistent_texts(names))

    class Provider(CredentialProvider):  # type: ignore[misc]
        METHOD = "mounted-secret"

        def load(self) -> object:
            return MountedCredentials(*secret.consistent_texts(names))

    return Provider()


def _parse_timestamp(value: str) -> object:
    """Parse S3's two formats directly. boto3's general parser takes most of the CPU time of a listing."""
    for parse in (datetime.fromisoformat, parsedate_to_datetime):
        with suppress(ValueError, TypeError, AttributeError):
            if (parsed := parse(value)).tzinfo is not None:
                return parsed
    from botocore.utils import parse_timestamp

    return parse_timestamp(value)


@functools.cache
def _model_loader() -> object:
    """Return one loader of AWS's API models for all sessions. It drops their documentation, which saves 5 MB."""
    from botocore import loaders

    def undocumented(node: JsonDict) -> JsonDict:
        return node | {"documentation": ""} if isinstance(node.get("documentation"), str) else node

    class FileLoader(loaders.JSONFileLoader):  # type: ignore[misc]
        def load_file(self, file_path: str) -> object:
            for suffix, read in ((".json", bytes), (".json.gz", gzip.decompress)):
                if (path := Path(file_path + suffix)).is_file():
                    return json.loads(read(path.read_bytes()), object_hook=undocumented)
            return super().load_file(file_path)

    return loaders.Loader(file_loader=FileLoader())


def _require_web_identity(secret: AwsSecret) -> None:
    """Raise Failure if boto3 would use other credentials than the role, which it does silently."""
    keys = [f"{name} in its Secret" for name in secret.static_keys]
    keys += ["AWS_ACCESS_KEY_ID in the pod"] if os.environ.get("AWS_ACCESS_KEY_ID") else []
    if keys:
        problem = f"The destination has both webIdentity and static keys ({', '.join(keys)})"
        raise Failure(failure.CREDENTIALS_CONFLICT, f"{problem}; remove one of them. The Secret may keep ca.crt")
    for variable in ("AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE"):
        if not os.environ.get(variable):
            problem = f"The destination has webIdentity, but {variable} is not set"
            raise Failure(failure.CREDENTIALS_MISSING, f"{problem}; check that no pod template or webhook removes it")


def _raise_if_refused(http_response: Any, parsed: JsonMapping, **_: object) -> None:
    if http_response.status_code >= 300:
        raise role_failure(ServerError(parsed))


def _raise_unreachable(exception: Exception, **_: object) -> None:
    raise sts_unreachable(exception) from None
