"""Loads and merges kubeconfig files as kubectl does."""

from __future__ import annotations

import base64
import binascii
import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Literal

import msgspec
import yaml

from common.json_types import JsonMapping

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)  # like kubectl, libyaml accepts JSON that is indented with tabs
_EXEC_VERSIONS = ("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1")
_EXEC_EXTENSION = "client.authentication.k8s.io/exec"

_Entries = dict[str, tuple[JsonMapping, Path]]
"""Maps the name of an entry to its content and the file that defines it."""


class ConfigError(Exception):
    """The configuration is unusable. The message says how to fix it and never contains a credential."""


class Cluster(msgspec.Struct, frozen=True):
    """A `cluster` entry."""

    server: str = ""
    ca: bytes | None = None
    insecure: bool = False
    server_name: str | None = None
    proxy: str | None = None
    exec_extension: object = None
    """Per-cluster configuration for exec plugins."""

    def __repr__(self) -> str:
        return f"Cluster({self.server!r})"  # the proxy URL and the extension can contain credentials


class _Variable(msgspec.Struct, frozen=True):
    name: str
    value: str = ""


class ExecConfig(msgspec.Struct, frozen=True, rename="camel"):
    """The `exec` field of a user."""

    command: str
    api_version: str
    args: tuple[str, ...] | None = None
    env: tuple[_Variable, ...] | None = None
    install_hint: str | None = None
    provide_cluster_info: bool | None = None
    interactive_mode: Literal["Never", "IfAvailable", "Always", ""] | None = None

    def __repr__(self) -> str:
        return f"ExecConfig({self.command!r})"  # arguments and variables can contain credentials


class User(msgspec.Struct, frozen=True):
    """A `user` entry."""

    certificate: bytes | None = None
    key: bytes | None = None
    token: str | None = None
    token_file: Path | None = None
    act_as: str | None = None
    act_as_groups: tuple[str, ...] = ()
    unsupported: str = ""
    """Describes the authentication method of the entry if it is not supported."""
    exec: ExecConfig | None = None

    def __repr__(self) -> str:
        return "User(…)"  # its fields are credentials


class Context(msgspec.Struct, frozen=True):
    """A `context` entry: a cluster, a user, a namespace."""

    cluster: str = ""
    user: str = ""
    namespace: str = ""


class Kubeconfig(msgspec.Struct):
    """The merged content of one or more kubeconfig files."""

    current_context: str = ""
    contexts: dict[str, Context] = {}
    clusters: dict[str, Cluster] = {}
    users: dict[str, User] = {}


def load(paths: Sequence[Path], context: str | None = None) -> Kubeconfig:
    """Merge the files, skipping missing and empty ones. The first file to define a name or current-context wins.

    With `context` ("" for the current one), only its cluster and user are read: a stale entry elsewhere is no error.
    """
    existing = [p for p in paths if p.exists()]
    if not existing:
        raise ConfigError(
            f"No kubeconfig at {', '.join(map(str, paths))}; set --kubeconfig or KUBECONFIG, or run in a pod"
        )
    documents = {path: _read(path) for path in existing}
    current = str(next(filter(None, (document.get("current-context") for document in documents.values())), ""))
    contexts = {
        name: Context(*(str(entry.get(field) or "") for field in ("cluster", "user", "namespace")))
        for name, (entry, _) in _entries(documents, "context").items()
    }
    clusters = _entries(documents, "cluster")
    users = _entries(documents, "user")
    if context is not None:
        chosen = contexts.get(context or current, Context())
        clusters = {name: entry for name, entry in clusters.items() if name == chosen.cluster}
        users = {name: entry for name, entry in users.items() if name == chosen.user}
    return Kubeconfig(
        current,
        contexts,
        {name: _cluster(*entry) for name, entry in clusters.items()},
        {name: _user(*entry) for name, entry in users.items()},
    )


def _read(path: Path) -> JsonMapping:
    """The parser's errors quote the file, so none is passed on."""
    try:
        document = _parse(path.read_text())
    except (OSError, UnicodeDecodeError) as error:
        raise ConfigError(f"Cannot read {path}: {error}") from None
    except yaml.YAMLError, ValueError:
        raise ConfigError(f"{path} is not valid YAML; check it with `kubectl config view`") from None
    if not isinstance(document, dict | None):
        raise _malformed(path)
    return document or {}


def _parse(text: str) -> object:
    try:
        return yaml.load(text, Loader=_LOADER)  # noqa: S506 - a safe loader
    except yaml.YAMLError:
        return yaml.safe_load(text)  # libyaml rejects the surrogate pairs that JSON encoders write


def _entries(documents: Mapping[Path, JsonMapping], kind: str) -> _Entries:
    found: _Entries = {}
    for path, document in documents.items():
        items = document.get(f"{kind}s") or []
        if not isinstance(items, list) or not all(isinstance(item, dict) and "name" in item for item in items):
            raise _malformed(path)
        for item in items:
            entry, _ = found.setdefault(str(item["name"]), (item.get(kind) or {}, path))
            if not isinstance(entry, dict):
                raise _malformed(path)
    return found


def _malformed(path: Path) -> ConfigError:
    return ConfigError(f"{path} is not a kubeconfig: clusters, contexts and users must be lists of named entries")


def _cluster(entry: JsonMapping, path: Path) -> Cluster:
    extensions = [item for item in entry.get("extensions") or () if isinstance(item, dict)]
    return Cluster(
        server=str(entry.get("server") or ""),
        ca=_content(entry, "certificate-authority", path),
        insecure=entry.get("insecure-skip-tls-verify") is True,
        server_name=entry.get("tls-server-name"),
        proxy=entry.get("proxy-url"),
        exec_extension=next(
            (item.get("extension") for item in extensions if item.get("name") == _EXEC_EXTENSION), None
        ),
    )


def _user(entry: JsonMapping, path: Path) -> User:
    methods = {"auth-provider": "an auth provider", "username": "a password"}
    token_file = entry.get("tokenFile")
    return User(
        certificate=_content(entry, "client-certificate", path),
        key=_content(entry, "client-key", path),
        token=entry.get("token"),
        token_file=path.parent / token_file if token_file else None,
        act_as=entry.get("as"),
        act_as_groups=tuple(entry.get("as-groups") or ()),
        unsupported=next((description for field, description in methods.items() if entry.get(field)), ""),
        exec=_exec_config(entry["exec"], path) if entry.get("exec") else None,
    )


def _exec_config(entry: object, path: Path) -> ExecConfig:
    try:
        config = msgspec.convert(entry, ExecConfig)
    except msgspec.ValidationError as error:
        raise ConfigError(f"Invalid exec field in {path}: {str(error).replace('$', 'exec')}") from None
    if config.api_version not in _EXEC_VERSIONS:
        raise ConfigError(f"exec.apiVersion in {path} is not supported; use {' or '.join(_EXEC_VERSIONS)}")
    if os.sep not in config.command:
        return config  # looked up in PATH
    return msgspec.structs.replace(config, command=str(path.absolute().parent / config.command))


def _content(entry: JsonMapping, field: str, path: Path) -> bytes | None:
    """Return the content of `<field>-data`, or else of the file that `<field>` names, as kubectl does."""
    data = entry.get(f"{field}-data")
    if data:
        try:
            return base64.b64decode(data, validate=False)
        except binascii.Error, ValueError:
            raise ConfigError(f"{field}-data in {path} is not valid base64") from None
    named = entry.get(field)
    if not named:
        return None
    try:
        return (path.parent / str(named)).read_bytes()
    except OSError as error:
        raise ConfigError(f"Cannot read the {field} file named in {path}: {error}") from error
