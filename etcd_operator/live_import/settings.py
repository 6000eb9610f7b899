"""Compares the flags and variables of the source's etcd with those of the new members.

Each one is replaced by the operator, has an equivalent value, or is reported. A flag counts as its variable.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence

from common.sdk import JsonMapping
from common.sdk.resources import duration_seconds
from common.sdk.workload import as_mappings, find_container
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.workload import Difference
from etcd_operator.maintenance.quota import ETCD_QUOTA_BYTES
from etcd_operator.maintenance.volume_space import quota_in_effect
from etcd_operator.tls.objects import tls_flags
from etcd_operator.workload.flags import RESERVED_VARIABLES, env_var_name, etcd_flags
from etcd_operator.workload.names import CONTAINER

_QUOTA = "ETCD_QUOTA_BACKEND_BYTES"
_MODE = "ETCD_AUTO_COMPACTION_MODE"
_RETENTION = "ETCD_AUTO_COMPACTION_RETENTION"
_REPLACED = re.compile(
    r"(MY_)?POD_(IP|NAME)|MY_STS_NAME|BITNAMI_DEBUG|ALLOW_NONE_AUTHENTICATION|ETCDCTL_.*"
    r"|ETCD_(ON_K8S|CLUSTER_DOMAIN|WAL_DIR|INIT_SNAPSHOT.*|DISABLE_PRESTOP|DISABLE_STORE_MEMBER_ID)"
)
"""Like the reserved variables, these only identify a member or steer Bitnami's scripts."""
_RESTORING_VALUES = {"ETCD_DISASTER_RECOVERY": "disasterRecovery", "ETCD_START_FROM_SNAPSHOT": "startFromSnapshot"}
_FIELDS = {
    _QUOTA: 'quotaBackend to "{}"',
    _MODE: "autoCompactionMode to {}",
    _RETENTION: 'autoCompactionRetention to "{}"',
    "ETCD_HEARTBEAT_INTERVAL": "heartbeatInterval to {}ms",
    "ETCD_ELECTION_TIMEOUT": "electionTimeout to {}ms",
    "ETCD_SNAPSHOT_COUNT": "snapshotCount to {}",
    "ETCD_MAX_REQUEST_BYTES": 'maxRequest to "{}"',
    "ETCD_LOG_LEVEL": "logLevel to {}",
}
"""The fields of `spec.etcd`. No other value is ever quoted, because it may be secret."""
_FIELD_VALUE = re.compile(r"[0-9]{1,18}(ms|s|m|h)?|periodic|revision|debug|info|warn|error")
_DEFAULTS = {
    _MODE: "periodic",
    _RETENTION: "0",
    "ETCD_HEARTBEAT_INTERVAL": "100",
    "ETCD_ELECTION_TIMEOUT": "1000",
    "ETCD_MAX_REQUEST_BYTES": "1572864",
    "ETCD_MAX_TXN_OPS": "128",
    "ETCD_LOG_LEVEL": "info",
    "ETCD_AUTH_TOKEN": "simple",
    "ETCD_AUTO_TLS": "false",
    "ETCD_PEER_AUTO_TLS": "false",
}
_LIMITS = (_QUOTA, "ETCD_MAX_REQUEST_BYTES", "ETCD_MAX_TXN_OPS")
_TLS = re.compile(r"ETCD_(PEER_)?(CERT_FILE|KEY_FILE|TRUSTED_CA_FILE|CLIENT_CERT_AUTH)")
_HARMLESS = re.compile(r"(?!ETCD_)|ETCD_(LOG|METRICS|LISTEN_METRICS)")
_FLAG = re.compile(r"--?([a-z][-a-z0-9]*)(?:=(.*))?", re.DOTALL)
_OFF = ("no", "false", "0")


def setting_differences(observed: Observation, container: JsonMapping) -> Iterator[Difference]:
    """Yield what the new members would not have of the `command`, `args` and `env` of the source's container."""
    ours = _own_settings(observed)
    flags = _parse_flags([*_words(container, "command"), *_words(container, "args")])
    if flags is None:
        yield unchecked("command", "a script")
    theirs = {name.replace("ETCD_CFG_", "ETCD_"): value for name, value in _variables(container).items()}
    theirs |= flags or {}
    for name, value in theirs.items():
        if (difference := _compare(observed, name, value, ours)) is not None:
            yield difference
    if _RETENTION not in theirs and ours[_RETENTION] != "0":
        remedy = 'To keep all history, set spec.etcd.autoCompactionRetention to "0"'
        yield Difference(_RETENTION, f"The source sets no compaction, but the new members compact. {remedy}")
    if _QUOTA not in theirs and not _is_equivalent(_QUOTA, str(ETCD_QUOTA_BYTES), ours):
        remedy = "Raise spec.storage.size or spec.etcd.quotaBackend"
        yield Difference(_QUOTA, f"The new members' quota is below etcd's default of 2Gi. {remedy}")


def unchecked(name: str, origin: str) -> Difference:
    """Report settings that the operator does not read."""
    remedy = "Copy them to spec.etcd or spec.podTemplate, and add this name to spec.importFrom.ignore"
    return Difference(name, f"The source takes settings from {origin}, and they are not checked. {remedy}", blocks=True)


def _compare(observed: Observation, name: str, value: str, ours: Mapping[str, str]) -> Difference | None:
    logs_in = observed.spec.auth is not None and observed.spec.auth.root_password_secret is not None
    if name in ("ETCD_CONFIG_FILE", "ETCD_CONF_FILE"):
        return unchecked(name, "a configuration file")
    if name in RESERVED_VARIABLES or _REPLACED.fullmatch(name):
        return None
    if name in ("ETCD_ROOT_PASSWORD", "ETCD_ROOT_PASSWORD_FILE"):  # the operator verifies it by logging in
        return None if logs_in else Difference(name, "The source has a root password. Set spec.auth.rootPasswordSecret")
    if name == "ETCD_AUTH_TOKEN" and not logs_in:
        return None
    if name in _RESTORING_VALUES:
        switch = observed.source_workload.helm_value(f"{_RESTORING_VALUES[name]}.enabled")
        message = f"Removed members would restore an old snapshot and serve it. Set the Helm value {switch} to false"
        return None if value.lower() in _OFF else Difference(name, message, blocks=True)
    if _is_equivalent(name, value, ours):
        return None
    message = f"The new members differ from the source. {_remedy(observed, name, value)}"
    return Difference(name, message, blocks=not _HARMLESS.match(name))


def _is_equivalent(name: str, theirs: str, settings: Mapping[str, str]) -> bool:
    ours = settings.get(name, "")
    if theirs == ours:
        return True
    if _TLS.fullmatch(name):
        return bool(ours) or theirs.lower() in _OFF
    if name in _LIMITS and all(re.fullmatch(r"[0-9]{1,18}", value) for value in (theirs, ours)):
        return int(ours) >= int(theirs)
    if name == _RETENTION and settings[_MODE] == "periodic":
        return _retention_seconds(theirs) is not None and _retention_seconds(theirs) == _retention_seconds(ours)
    if name == _MODE:
        return settings[_RETENTION] == "0"
    return name == "ETCD_AUTH_TOKEN" and _token_options(theirs) == _token_options(ours)


def _retention_seconds(text: str) -> float | None:
    return duration_seconds(f"{text}h" if text.isdecimal() else text)


def _token_options(setting: str) -> set[str]:
    return {option for option in setting.split(",") if not option.startswith(("priv-key=", "pub-key="))}


def _remedy(observed: Observation, name: str, value: str) -> str:
    overridden = name in _variables(find_container(observed.spec.pod_template, CONTAINER))
    if name in _FIELDS and _FIELD_VALUE.fullmatch(value) and not overridden:
        return f"Set spec.etcd.{_FIELDS[name].format(value)}"
    if name in ("ETCD_CLIENT_CERT_AUTH", "ETCD_TRUSTED_CA_FILE"):
        return "To require client certificates, use spec.tls.mode Secrets with clientAuthentication"
    if _TLS.fullmatch(name):
        return f"Use spec.tls.mode Secrets with a {'peerSecret' if '_PEER_' in name else 'serverSecret'}"
    if name.startswith("ETCD_PEER_CERT_ALLOWED_") or name.endswith("_SAN_VERIFICATION"):
        return "They admit peers by their own host names, so add this name to spec.importFrom.ignore"
    return "Give the etcd container in spec.podTemplate the same variable, and any file that it names"


def _own_settings(observed: Observation) -> dict[str, str]:
    spec = observed.spec
    variables = _variables(find_container(spec.pod_template, CONTAINER))
    arguments = []
    if (version := parse_version(spec.version)) is not None:
        arguments += etcd_flags(version, spec.etcd, frozenset(variables))
        arguments += tls_flags(observed.tls.config, version, observed.key, spec)
    flags = _parse_flags(arguments) or {}
    return {**_DEFAULTS, _QUOTA: str(quota_in_effect(observed)), **flags, **variables}


def _variables(container: JsonMapping) -> dict[str, str]:
    """A `valueFrom` equals only the same reference. etcd ignores an empty variable."""
    values = {str(v.get("name")): v.get("value") or v.get("valueFrom") for v in as_mappings(container.get("env"))}
    return {name: v if isinstance(v, str) else json.dumps(v, sort_keys=True) for name, v in values.items() if v}


def _words(container: JsonMapping, field: str) -> list[str]:
    words = container.get(field)
    return [str(word) for word in words] if isinstance(words, list) else []


def _parse_flags(words: Sequence[str]) -> dict[str, str] | None:
    """Return the flags by variable name, or None if the words run another program than etcd."""
    flags: dict[str, str] = {}
    awaits_value = ""
    for word in words:
        if flag := _FLAG.fullmatch(word):
            name = env_var_name(flag[1])
            flags[name] = "true" if flag[2] is None else flag[2]
            awaits_value = name if flag[2] is None else ""
        elif awaits_value:
            flags[awaits_value] = word
            awaits_value = ""
        elif word.rpartition("/")[2] != "etcd":
            return None
    return flags
