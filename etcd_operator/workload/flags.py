"""etcd's flags, environment variables and health endpoints by version."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct

from common.sdk import JsonMapping
from common.sdk.kube import to_bytes
from common.sdk.resources import duration_seconds, go_duration
from common.sdk.workload import as_mapping, as_mappings
from etcd_operator.api.ports import CLIENT_PORT, METRICS_PORT
from etcd_operator.api.v1 import EtcdOptions
from etcd_operator.api.versions import Version, has_livez

METRICS_URL = f"http://0.0.0.0:{METRICS_PORT}"
SECONDS_PER_HOUR = 3600.0
_METRICS_LISTENER_SINCE = Version(3, 3, 0)
_CORRUPTION_CHECKS = {
    "InitialCorruptCheck": ("experimental-initial-corrupt-check", Version(3, 4, 0)),
    "CompactHashCheck": ("experimental-compact-hash-check-enabled", Version(3, 5, 5)),
}
"""For each feature gate, the flag that preceded it and the version that added the flag."""
_FEATURE_GATES_SINCE = Version(3, 6, 0)
_LOG_LEVEL_SINCE = Version(3, 4, 0)
_ZAP_DEFAULT_SINCE = Version(3, 5, 0)
_MAX_REQUEST_SINCE = Version(3, 3, 0)
_COMPACTION_MODE_SINCE = Version(3, 3, 0)
_REMOVED_VARIABLES = {
    "ETCD_EXPERIMENTAL_": Version(3, 7, 0),
    "ETCD_ENABLE_V2": Version(3, 6, 0),
    "ETCD_EXPERIMENTAL_ENABLE_V2V3": Version(3, 6, 0),
    "ETCD_PROXY": Version(3, 6, 0),
    "ETCD_DEBUG": Version(3, 5, 0),
    "ETCD_LOG_PACKAGE_LEVELS": Version(3, 5, 0),
}
_ADDED_VARIABLES = {"ETCD_FEATURE_GATES": _FEATURE_GATES_SINCE, "ETCD_LOG_LEVEL": _LOG_LEVEL_SINCE}
"""The version that removed or added each variable, from `--help` of 3.4.23, 3.5.35, 3.6.16 and 3.7.3. etcd only logs a
warning for an unknown variable.
"""

RESERVED_VARIABLES = frozenset(
    {
        "ETCD_NAME", "ETCD_DATA_DIR", "ETCD_LISTEN_PEER_URLS", "ETCD_LISTEN_CLIENT_URLS",
        "ETCD_INITIAL_ADVERTISE_PEER_URLS", "ETCD_ADVERTISE_CLIENT_URLS", "ETCD_INITIAL_CLUSTER",
        "ETCD_INITIAL_CLUSTER_STATE", "ETCD_INITIAL_CLUSTER_TOKEN", "ETCD_FORCE_NEW_CLUSTER", "ETCD_CONFIG_FILE",
        "ETCD_DISCOVERY", "ETCD_DISCOVERY_SRV",
    }
)  # fmt: skip
"""Environment variables that users may not set. etcd exits if both a flag and its variable are given."""


class HealthEndpoints(Struct, frozen=True):
    """The targets of the kubelet's probes. The metrics listener never requires a client certificate."""

    port: int
    ready_path: str
    """Empty if the only listener uses TLS, in which case the probe checks only the port."""
    live_path: str
    """Empty if every health path requires a quorum, in which case the probe checks only the port."""


def health_endpoints(version: Version, *, secured: bool = False, earlier_probe: bool = False) -> HealthEndpoints:
    """Return the probe targets for a version. `secured` means that the client port uses TLS.

    `/health` fails without a leader, so as a liveness probe it would restart healthy members that wait for a quorum.
    The read of `/livez` blocks during a defragmentation, which has no time limit, so only an `earlier_probe` has it.
    """
    if version < _METRICS_LISTENER_SINCE and secured:
        return HealthEndpoints(CLIENT_PORT, "", "")
    port = METRICS_PORT if version >= _METRICS_LISTENER_SINCE else CLIENT_PORT
    if has_livez(version):
        return HealthEndpoints(port, "/readyz", "/livez" if earlier_probe else "/livez?exclude=serializable_read")
    return HealthEndpoints(port, "/health", "")


def etcd_flags(
    version: Version, options: EtcdOptions, env: frozenset[str] = frozenset(), check_at_start: str = "true"
) -> list[str]:
    """Return the flags other than the member's identity, omitting those whose variable the user sets in `env`."""
    flags: dict[str, str] = {}
    if version >= _METRICS_LISTENER_SINCE:
        flags["listen-metrics-urls"] = METRICS_URL
    flags.update(_compaction_flags(version, options, env))
    flags.update(_corruption_check_flags(version, options, env, check_at_start))
    if options.quota_backend is not None:
        flags["quota-backend-bytes"] = str(to_bytes(options.quota_backend))
    if options.max_request is not None and version >= _MAX_REQUEST_SINCE:
        flags["max-request-bytes"] = str(to_bytes(options.max_request))
    if options.heartbeat_interval is not None:
        flags["heartbeat-interval"] = str(milliseconds(options.heartbeat_interval))
    if options.election_timeout is not None:
        flags["election-timeout"] = str(milliseconds(options.election_timeout))
    if options.snapshot_count is not None:
        flags["snapshot-count"] = str(options.snapshot_count)
    flags.update(_logging_flags(version, options))
    return [f"--{name}={value}" for name, value in flags.items() if env_var_name(name) not in env]


def unsupported_settings(version: Version, options: EtcdOptions, env: Iterable[str]) -> list[str]:
    """Return the spec fields and environment variables that this version ignores."""
    fields = []
    if options.max_request is not None and version < _MAX_REQUEST_SINCE:
        fields.append("spec.etcd.maxRequest")
    if options.auto_compaction_mode == "revision" and version < _COMPACTION_MODE_SINCE:
        fields.append("spec.etcd.autoCompactionMode")
    if options.log_level not in (None, "debug", "info") and version < _LOG_LEVEL_SINCE:
        fields.append("spec.etcd.logLevel")
    gone = [
        name for name in env if any(name.startswith(n) and version >= since for n, since in _REMOVED_VARIABLES.items())
    ]
    early = [name for name in env if any(name == n and version < since for n, since in _ADDED_VARIABLES.items())]
    return [*fields, *sorted({*gone, *early})]


def _corruption_check_flags(
    version: Version, options: EtcdOptions, env: frozenset[str], at_start: str
) -> dict[str, str]:
    """Return the flags that check for corruption at startup and at each compaction, which computes the hash anyway.

    3.5 passes the startup check on any data until it has a Raft snapshot, so it depends on the compaction check.
    Adjacent minors compute the same hash (checked with 3.5.35, 3.6.16 and 3.7.3). 3.6 still accepts the old flags, and
    exits if a feature is set both ways.
    """
    if not options.corruption_check:
        return {}
    had = {gate: flag for gate, (flag, since) in _CORRUPTION_CHECKS.items() if version >= since}
    values = {"InitialCorruptCheck": at_start, "CompactHashCheck": "true"}
    if version < _FEATURE_GATES_SINCE:
        return {flag: values[gate] for gate, flag in had.items()}
    twice = env if version < _REMOVED_VARIABLES["ETCD_EXPERIMENTAL_"] else ()
    gates = [f"{gate}={values[gate]}" for gate, flag in had.items() if env_var_name(flag) not in twice]
    return {"feature-gates": ",".join(gates)} if gates else {}


def _logging_flags(version: Version, options: EtcdOptions) -> dict[str, str]:
    """Return the log level flags. 3.4 has levels only with the zap logger, and earlier versions have only --debug."""
    if options.log_level is None:
        return {}
    if version < _LOG_LEVEL_SINCE:
        return {"debug": "true"} if options.log_level == "debug" else {}
    zap = {"logger": "zap"} if version < _ZAP_DEFAULT_SINCE else {}
    return {**zap, "log-level": options.log_level}


def env_var_name(flag: str) -> str:
    """Return the environment variable that corresponds to a flag."""
    return "ETCD_" + flag.upper().replace("-", "_")


def milliseconds(duration: str) -> int:
    """Convert a Go duration to whole milliseconds, at least 1."""
    return max(1, round((duration_seconds(duration) or 0) * 1000))


def _compaction_flags(version: Version, options: EtcdOptions, env: frozenset[str]) -> dict[str, str]:
    """Return the auto-compaction flags. A number without a unit means hours; before 3.3 only whole hours are valid."""
    if options.auto_compaction_retention == "0":
        return {}
    text = go_duration(options.auto_compaction_retention)
    mode = options.auto_compaction_mode
    if not text.isdecimal() and env_var_name("auto-compaction-retention") not in env:
        mode = "periodic"  # etcd would read an hour as 3,600,000,000,000 revisions, and never compact
    if version < _COMPACTION_MODE_SINCE:
        hours = (duration_seconds(f"{text}h" if text.isdecimal() else text) or 0) / SECONDS_PER_HOUR
        never = not hours or mode == "revision"
        return {} if never else {"auto-compaction-retention": str(max(1, round(hours)))}
    return {"auto-compaction-mode": mode, "auto-compaction-retention": text}


def etcd_env(pod_template: JsonMapping) -> dict[str, str]:
    """Return the variables that the user sets on the etcd container. Those that use `valueFrom` have an empty value."""
    containers = as_mappings(as_mapping(pod_template.get("spec")).get("containers"))
    variables = (v for c in containers if c.get("name") == "etcd" for v in as_mappings(c.get("env")))
    return {v["name"]: str(v.get("value", "")) for v in variables if isinstance(v.get("name"), str)}
