"""The checks and the snapshot that must precede a change of the minor version."""

from __future__ import annotations

from common.sdk.backups import PendingSnapshot, default_destination, job_name, require_snapshot
from common.sdk.classes import edit_id
from common.sdk.control import join_names
from etcd_operator.api.versions import (
    AUTH_LOG_CHANGED_IN,
    NO_V2_WRITES_SINCE,
    V2_LOG_UNREADABLE_SINCE,
    V2_STORE_REMOVED_IN,
    Version,
)
from etcd_operator.backup.objects import snapshot_job
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.scaling import is_caught_up
from etcd_operator.upgrade.v2_log import v2_free_index
from etcd_operator.volumes.move_checks import desired_size
from etcd_operator.workload.flags import etcd_env

_V2_API_VARIABLES = ("ETCD_ENABLE_V2", "ETCD_EXPERIMENTAL_ENABLE_V2V3")


def health_blocker(observed: Observation, *, allow_outdated: bool = False) -> str:
    """Return why the cluster is not healthy enough to mix minor versions, or "". See etcd,
    "Upgrading etcd clusters".

    With `allow_outdated`, pods may leave their restart to the version change, unless it is a step of a TLS change.
    """
    down = [m.pod or m.url for m in observed.members if not m.alive]
    if down or observed.leader is None:
        return f"{join_names(down) or 'the leader'} is not responding{observed.pod_problems}"
    joining = [m.pod for m in observed.members if m.learner]
    if joining or len(observed.members) != desired_size(observed):
        return f"{join_names(joining)} is still joining" if joining else "scaling is in progress"
    behind = [m.pod for m in observed.members if not is_caught_up(observed, m)]
    if behind:
        return f"{join_names(behind)} has not caught up"
    may_wait = allow_outdated and not changes_tls(observed)
    unready = [p.name for p in observed.pods if not p.ready or (p.outdated and not may_wait)]
    if unready:
        return f"{join_names(unready)} is not ready{observed.pod_problems}"
    if observed.stateful_set is not None and not observed.stateful_set.settled:
        return "the StatefulSet has not observed its new template"
    if observed.alarms:
        return f"alarm {join_names({a.name for a in observed.alarms})} is active"
    return _version_disagreement(observed)


def changes_tls(observed: Observation) -> bool:
    """Whether TLS is being turned on or the CA is being rotated."""
    return observed.tls.config.switch is not None or observed.tls.rotating


def _version_disagreement(observed: Observation) -> str:
    """The cluster version follows the last member after four seconds. Until then, the next minor would be too new."""
    versions = sorted(set(observed.versions()))
    if len(versions) > 1:
        return f"the members run {' and '.join(map(str, versions))}"
    cluster_minor = observed.protocol.line
    if cluster_minor is not None and cluster_minor != versions[0].line:
        return f"the cluster version is not yet {versions[0].major}.{versions[0].minor}"
    return ""


def auth_upgrade_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """Block 3.4 to 3.5 while authentication is on. Source: etcd, "Upgrade etcd from 3.4 to 3.5"."""
    if not observed.protocol.authenticates or not oldest.line < AUTH_LOG_CHANGED_IN <= desired.line:
        return ""
    ours = observed.spec.auth is not None and observed.spec.auth.enabled
    advice = "spec.auth.enabled: false" if ours else "etcdctl auth disable"
    return (
        f"{oldest} and {desired} log users and roles differently and cannot be mixed while authentication is "
        f"enabled; disable it ({advice}), upgrade, and enable it again"
    )


def required_raft_index(observed: Observation, oldest: Version, desired: Version) -> int:
    """Return the raft index that all members must reach to leave v2 requests behind, or 0. See `upgrade.v2_log`."""
    if not any(oldest.line < first <= desired.line for first in (V2_STORE_REMOVED_IN, V2_LOG_UNREADABLE_SINCE)):
        return 0
    until = v2_free_index(observed, oldest)
    return until if any(m.raft_index < until for m in observed.members) else 0


def empty_keyspace_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """Block an upgrade to 3.5 until a key has been written.

    Otherwise 3.5 replays its log from the start and marks live members as removed, which makes them exit under 3.6
    (observed with 3.4.23 -> 3.5.35 -> 3.6.16).
    """
    if not oldest.line < NO_V2_WRITES_SINCE <= desired.line or any(m.revision != 1 for m in observed.members):
        return ""
    return "write at least one key first; with an empty keyspace, etcd 3.5 can mark live members as removed"


def v2_api_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """Block an upgrade to 3.6 while the v2 API is enabled. Source: etcd, "Upgrade etcd from v3.5 to v3.6".

    Leftover v2 data cannot be detected over the network. The first member then exits with "disallowed custom content in
    v2store", and the stalled upgrade can be rolled back.
    """
    if not oldest.line < V2_STORE_REMOVED_IN <= desired.line:
        return ""
    env = etcd_env(observed.spec.pod_template)
    on = [name for name in _V2_API_VARIABLES if env.get(name, "").lower() in {"true", "1", "t"}]
    if not on:
        return ""
    return (
        f"{on[0]} enables the v2 API, and {desired} does not start with v2 data; migrate the data to v3 keys, "
        "remove the variable, and verify with `etcdutl check v2store`"
    )


def await_pre_upgrade_snapshot(observed: Observation, desired: Version) -> PendingSnapshot | None:
    """Require a new snapshot before a minor version change. Return None once it exists, or without a destination.

    The older version may be unable to read what the newer one writes. The Job is named after the minor version and
    the edit, so that an earlier snapshot does not count.
    """
    if default_destination(observed.spec.snapshots) is None:
        return None
    return require_snapshot(
        observed.snapshots,
        observed.now,
        lambda attempt: _snapshot_job_name(observed, desired, attempt),
        lambda name: snapshot_job(observed, name),
    )


def pre_upgrade_snapshot_failed(observed: Observation, desired: Version) -> bool:
    """Whether the first attempt has failed, after which the wait may be long."""
    run = observed.snapshots.run(_snapshot_job_name(observed, desired, 1))
    return run is not None and not run.running and not run.succeeded


def _snapshot_job_name(observed: Observation, desired: Version, attempt: int) -> str:
    before = f"{observed.key.name}-before-{desired.major}-{desired.minor}"
    return job_name(before, f"{edit_id(observed.meta)}-{attempt}")


def no_snapshot_warning(observed: Observation) -> str:
    """Return a suffix for the version change message if no snapshot destination is configured."""
    if default_destination(observed.spec.snapshots) is not None:
        return ""
    return "; no snapshot was taken first, because spec.snapshots has no destination"
