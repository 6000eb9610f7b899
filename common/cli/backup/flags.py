"""The flags that the snapshot commands share."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, cast

import click

from common.cli.session import Duration

_KEYS = "clientEncryption.secretName"
_FIELDS: dict[str, tuple[str, dict[str, Any]]] = {
    "endpoint": ("--endpoint", {"metavar": "URL", "help": "Server. Default: the public cloud's."}),
    "region": ("--region", {"metavar": "NAME", "help": "Region of the bucket."}),
    "pathStyle": ("--path-style/--no-path-style", {"help": "Put the bucket in the URL's path, or in its host name."}),
    "secretName": ("--secret", {"metavar": "NAME", "help": "Secret with the credentials or a private CA."}),
    "serviceAccountName": ("--service-account", {"metavar": "NAME", "help": "ServiceAccount with a cloud identity."}),
    "webIdentity.roleArn": ("--role-arn", {"metavar": "ARN", "help": "Role to assume where no webhook injects one."}),
    "webIdentity.audience": ("--audience", {"help": "Audience of the token for --role-arn."}),
    "webIdentity.stsEndpoint": ("--sts-endpoint", {"metavar": "URL", "help": "Token service for --role-arn."}),
    "encryption.algorithm": (
        "--encryption",
        {"type": click.Choice(("AES256", "aws:kms")), "help": "Server-side encryption of new objects."},
    ),
    "encryption.kmsKeyId": ("--kms-key-id", {"metavar": "KEY", "help": "KMS key for --encryption aws:kms."}),
    _KEYS: ("--encryption-secret", {"metavar": "NAME", "help": "Secret with age keys for client-side encryption."}),
}
FLAGS = {path: flag for path, (flag, _) in _FIELDS.items()}
"""The flag for each field of a destination that is not part of its URL."""
_URLS = "s3://BUCKET, azure://ACCOUNT/CONTAINER, gs://BUCKET or pvc://CLAIM, with an optional /PREFIX"


@dataclass(frozen=True)
class DestinationFlags:
    """What the user said about the destination."""

    schedule: str = ""
    fields: dict[str, Any] = field(default_factory=dict)
    """As in a manifest, but not validated. Without a bucket, they override fields of the cluster's destination."""


def destination_flags[F: Callable[..., Any]](*aliases: str) -> Callable[[F], Callable[..., Any]]:
    """Add a flag for each field of a destination, and pass them as `destination`. `aliases` mean --destination."""

    def decorate(command: F) -> Callable[..., Any]:
        @functools.wraps(command)
        def collect(*arguments: Any, url: str | None, schedule: str | None, **options: Any) -> Any:
            if url is not None and schedule:
                raise click.UsageError("Use either --schedule or --destination.")
            fields = ({} if url is None else _parse_url(url, "--destination")) | _pop_fields(options)
            return command(*arguments, destination=DestinationFlags(schedule or "", fields), **options)

        for path, (flag, settings) in reversed(_FIELDS.items()):
            click.option(flag, _parameter(path), default=None, **settings)(collect)
        click.option(*aliases, "--destination", "url", metavar="URL", help=f"{_URLS}.")(collect)
        return click.option("--schedule", metavar="NAME", help="Use the destination of this schedule.")(collect)

    return decorate


def target_flags[F: Callable[..., Any]](command: F) -> Callable[..., Any]:
    """Add --to and a --to-* flag for each further field of a destination, and pass the fields as `target`."""

    @functools.wraps(command)
    def collect(*arguments: Any, to: str, **options: Any) -> Any:
        target = _parse_url(to, "--to") | _pop_fields(options, "to_")
        return command(*arguments, target=target, **options)

    for path, (flag, settings) in reversed(_FIELDS.items()):
        if path != _KEYS:  # a copy is encrypted as its original is
            described: dict[str, Any] = settings | {"help": f"Like {flag.partition('/')[0]}, for the copy."}
            click.option(flag.replace("--", "--to-"), f"to_{_parameter(path)}", default=None, **described)(collect)
    return click.option("--to", required=True, metavar="URL", help=f"Destination of the copy: {_URLS}.")(collect)


def _parameter(path: str) -> str:
    return path.replace(".", "_").lower()


def _pop_fields(options: dict[str, Any], prefix: str = "") -> dict[str, Any]:
    fields: dict[str, Any] = {}
    for path in _FIELDS:
        parent, _, name = path.rpartition(".")
        if (value := options.pop(prefix + _parameter(path), None)) is not None:
            (fields.setdefault(parent, {}) if parent else fields)[name] = value
    return fields


def _parse_url(url: str, flag: str) -> dict[str, Any]:
    scheme, separator, rest = url.partition("://")
    account, _, rest = rest.partition("/") if scheme == "azure" else ("", "", rest)
    name, _, prefix = rest.partition("/")
    storages: dict[str, dict[str, Any]] = {
        "s3": {"bucket": name},
        "azure": {"azure": {"account": account, "container": name}},
        "gs": {"gcs": {"bucket": name}},
        "pvc": {"volume": {"claimName": name}},
    }
    if not separator or scheme not in storages:
        raise click.BadParameter(f"Expected a URL such as s3://backups/production/db: {_URLS}", param_hint=flag)
    return {**storages[scheme], "prefix": prefix.strip("/") or None}


def bucket_flags[F: Callable[..., Any]](command: F) -> F:
    """Add the flags of the commands that read a bucket: `files` and `image`."""
    image = click.option("--image", default="", help="Image of the Job that reads the bucket. Default: the operator's.")
    files = "Manifests of a cluster that no longer exists; - reads stdin."
    return click.option("-f", "--filename", "files", multiple=True, type=click.Path(), help=files)(image(command))


def run_flags[F: Callable[..., Any]](command: F) -> F:
    """Add the flags of the commands that create a resource and follow it: `wait`, `timeout` and `dry_run`."""
    for flag in (
        click.option("--dry-run", is_flag=True, help="Create no resource. With -o, print it."),
        click.option("--timeout", type=Duration(), default=0, help="Stop waiting after this time. Default: never."),
        click.option("--wait/--no-wait", default=True, help="Follow the progress until it ends. Default: wait."),
    ):
        command = flag(command)
    return command


def comma_separated(context: click.Context, parameter: click.Parameter, values: tuple[str, ...]) -> list[str]:
    """Return the items of a flag that can be repeated, and can list several."""
    items = [item for value in values for item in value.split(",")]
    if "" in items:  # an unset shell variable must not select everything
        raise click.BadParameter("Expected names that are not empty, such as a,b")
    return items


def indices_flag[F: Callable[..., Any]](command: F) -> F:
    """Add --indices."""
    text = "Elasticsearch: only these indices, such as logs-*,-logs-debug."
    return click.option("--indices", multiple=True, callback=comma_separated, metavar="PATTERN,...", help=text)(command)


def _not_empty(context: click.Context, parameter: click.Parameter, value: str | tuple[str, ...] | None) -> object:
    if value == "" or (isinstance(value, tuple) and "" in value):  # an unset shell variable must not select everything
        raise click.BadParameter("Expected a text that is not empty, such as /orders/")
    return value


def key_flag(*names: str, **settings: Any) -> Callable[[Any], Any]:
    """Return the decorator for a flag that takes an etcd key, or the start of one."""
    return click.option(*names, callback=_not_empty, **settings)


def key_flags[F: Callable[..., Any]](command: F) -> F:
    """Add the flags that select etcd's keys: `prefixes` and `keys`."""
    prefix = r"etcd: only the keys with this prefix, in which \xff stands for a byte. Can be repeated."
    key = "etcd: only this key. Can be repeated."
    command = key_flag("--key", "keys", multiple=True, metavar="KEY", help=key)(command)
    return cast("F", key_flag("--prefix", "prefixes", multiple=True, metavar="PREFIX", help=prefix)(command))
