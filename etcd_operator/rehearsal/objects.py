"""Turns a cluster's spec into that of a rehearsal's copy."""

from __future__ import annotations

import re

import msgspec
from msgspec import Struct

from common.sdk import JsonDict, Key, Refused
from common.sdk.backups import without_nulls
from common.sdk.rehearsal import CopySpec, Isolation
from common.sdk.workload import as_mappings, to_unstructured
from etcd_operator.api import v1
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, parse_version
from etcd_operator.auth.login import requests_password_login
from etcd_operator.workload.flags import RESERVED_VARIABLES, env_var_name
from etcd_operator.workload.names import CONTAINER, object_labels

_COMPACTION_VARIABLE = "ETCD_AUTO_COMPACTION_RETENTION"
_TOKEN_VARIABLE = "ETCD_AUTH_TOKEN"  # noqa: S105 - a name
_CERTIFICATE_VARIABLE = re.compile(r"ETCD_(\w+_)?((CERT|KEY|CA|CRL)_FILE|CERT_ALLOWED_\w+)")
_FLAG = re.compile(r"(?<![\w-])--?([a-z][a-z0-9-]*)")


class CopySource(Struct, frozen=True, kw_only=True):
    """The backup that the copy restores, and what the original's spec does not say about it."""

    restore: v1.InitialRestore
    is_reported: bool = True
    """Whether a status shows that the backup is the original's."""
    lacks_tls: bool = False
    logs_in: bool = False
    """Whether the operator uses root's password."""


def isolate(spec: JsonDict, source: CopySource, isolation: Isolation) -> CopySpec:
    """Return the copy for a spec in which every default is filled in. Raises Refused."""
    requested = msgspec.convert(spec, v1.EtcdClusterSpec)
    _isolate_data(spec, source, isolation)
    _isolate_members(spec, isolation)
    _isolate_tls(spec["tls"], source, isolation)
    _isolate_auth(spec, isolation, logs_in=source.logs_in or requests_password_login(requested))
    isolation.shared_fields(spec)
    key = Key(v1.KIND.key, isolation.original.metadata.namespace, isolation.copy_name)
    return CopySpec(spec=spec, pod_labels=(object_labels(key),))


def _isolate_data(spec: JsonDict, source: CopySource, isolation: Isolation) -> None:
    """The data comes from the backup alone. No repair hides a failure, and no compaction changes the hash."""
    # A bump would compact the history.
    spec["restoreFrom"] = without_nulls(to_unstructured(source.restore)) | {"bumpRevision": 0}
    isolation.note("A backup has no Raft log and no v2 store, so whether the new members can read those is not checked")
    if not source.is_reported:
        isolation.note("The cluster's status lists no backup, so the restored one may be that of an earlier cluster")
    isolation.drop(spec, ("snapshots",), "backups, including the one before an upgrade, are not checked")
    isolation.drop(spec, ("standby", "importFrom"), "the copy runs on its own")
    del spec["recovery"]
    spec["maintenance"]["healNoSpace"] = False
    del spec["etcd"]["autoCompactionMode"]
    spec["etcd"]["autoCompactionRetention"] = "0"
    isolation.note("Automatic compaction is off, so that the data can be compared")


def _isolate_members(spec: JsonDict, isolation: Isolation) -> None:
    storage = spec["storage"]
    if storage["ephemeral"] and isolation.members == 1 and spec["size"] > 1:
        message = "spec.members: a single member with ephemeral storage loses its data when it restarts; use 3"
        raise Refused("InvalidSpec", message, field="spec.members")
    spec["size"] = isolation.size(spec["size"], "spec.size")
    storage["whenDeleted"] = "Delete"
    if "claimSpec" in storage:
        storage["claimSpec"] = isolation.claim_spec(storage["claimSpec"], "spec.storage.claimSpec")
    spec["podTemplate"] = isolation.pod_template(spec["podTemplate"], "spec.podTemplate", (CONTAINER,))
    for container in as_mappings(spec["podTemplate"].get("spec", {}).get("containers")):
        if isinstance(container, dict) and container.get("name") == CONTAINER:
            _isolate_settings(container, isolation)


def _isolate_settings(container: JsonDict, isolation: Isolation) -> None:
    """The user's `args` replace the generated ones, so they have the original's peer URLs."""
    path = f"spec.podTemplate.spec.containers[{CONTAINER}]"
    flags = map(env_var_name, _FLAG.findall(str(container.get("command"))))
    unsafe_command = any(name in RESERVED_VARIABLES or _removal_purpose(name) for name in flags)
    dropped = ("args", "command") if unsafe_command else ("args",)
    isolation.drop(container, dropped, "the copy has its own peers and credentials", path)
    env = []
    for variable in as_mappings(container.get("env")):
        if purpose := _removal_purpose(str(variable.get("name"))):
            isolation.note(f"{path}.env lacks {variable['name']}, so that {purpose}")
        else:
            env.append(variable)
    if container.get("envFrom"):
        env += [{"name": _COMPACTION_VARIABLE, "value": "0"}, {"name": _TOKEN_VARIABLE, "value": "simple"}]
        isolation.note(f"{path}.env overrides {_COMPACTION_VARIABLE} and {_TOKEN_VARIABLE} of envFrom")
    if env or container.get("env"):
        container["env"] = env


def _removal_purpose(variable: str) -> str:
    """Return why the copy must not have a setting, or an empty string."""
    if variable == _COMPACTION_VARIABLE:
        return "the data can be compared"
    if variable == _TOKEN_VARIABLE:
        return "the copy signs no token that the original accepts"
    return "the copy uses its own certificates" if _CERTIFICATE_VARIABLE.fullmatch(variable) else ""


def _isolate_tls(tls: JsonDict, source: CopySource, isolation: Isolation) -> None:
    """The user's certificates do not name the copy, and a client certificate of their CA would open the original."""
    issuers = ("peerSecret", "serverSecret", "clientSecret", "issuerRef", "issuerSecret")
    isolation.drop(tls, issuers, "the copy's certificates come from its own CA", "spec.tls")
    stays_plaintext = source.lacks_tls and "plaintextClients" not in tls
    tls["mode"] = "Off" if stays_plaintext or tls.get("mode") == "Off" else "Own"


def _isolate_auth(spec: JsonDict, isolation: Isolation, *, logs_in: bool) -> None:
    """The restore can replace root's password only if a certificate makes the operator root."""
    if "auth" not in spec:
        return
    auth = spec["auth"]
    tls = spec["tls"]
    version = parse_version(spec["version"])
    has_certificate = tls["mode"] == "Own" and tls["clientAuthentication"]
    has_password = logs_in and "rootPasswordSecret" in auth
    if not (has_certificate or has_password) or (version is not None and version.line < AUTH_LOG_CHANGED_IN):
        isolation.drop(spec, ("auth",), "it has no effect, as in the original")
        return
    if not has_certificate:
        if tls["mode"] == "Off":
            tls["plaintextClients"] = "Allow"
        tls.update(mode="Own", clientAuthentication=True)
        isolation.note("spec.tls has client certificates, so the operator's login with a password is not checked")
    isolation.drop(auth, ("rootPasswordSecret",), "root has another password than in the original", "spec.auth")
    del auth["passwordLogin"]
    del auth["allowedNamespaces"]
    isolation.note("The copy has no accounts of EtcdUser resources")
