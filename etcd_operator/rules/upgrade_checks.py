"""The checks and the snapshot that must precede a change of the minor version."""

from __future__ import annotations

from common.control.outcome import join_names
from common.snapshot.arguments import default_destination
from common.snapshot.jobs import job_name
from common.snapshot.rules import PendingSnapshot, require_snapshot
from etcd_operator.api.versions import (
    AUTH_LOG_CHANGED_IN,
    NO_V2_WRITES_SINCE,
    V2_LOG_UNREADABLE_SINCE,
    V2_STORE_REMOVED_IN,
    Version,
)
from etcd_operator.objects.backup import snapshot_job
from etcd_operator.objects.flags import etcd_env
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.v2_log import v2_free_index
from etcd_operator.rules.scaling import is_caught_up

_V2_API_VARIABLES = ("ETCD_ENABLE_V2", "ETCD_EXPERIMENTAL_ENABLE_V2V3")


def health_blocker(observed: Observation) -> str:
    """For whom a change of the minor has to wait; empty where it may begin.

    Mixed members are the time to lose nobody: no member may be down, behind or joining, and no alarm raised.
    Source: etcd, "Upgrading etcd clusters": the running cluster must be healthy; all at one version.
    """
    down = [m.pod or m.url for m in observed.members if not m.alive]
    if down or observed.leader is None:
        return f"{join_names(down) or 'a leader'} does not answer{observed.pod_problems}"
    joining = [m.pod for m in observed.members if m.learner]
    if joining or len(observed.members) != observed.spec.size:
        return f"{join_names(joining) or 'the resizing'} must be done first"
    behind = [m.pod for m in observed.members if not is_caught_up(observed, m)]
    if behind:
        return f"{join_names(behind)} has to catch up"
    unready = [p.name for p in observed.pods if not p.ready or p.outdated]
    if unready:
        return f"{join_names(unready)} is not ready{observed.pod_problems}"
    if observed.stateful_set is not None and not observed.stateful_set.settled:
        return "the StatefulSet has to take its template on"
    if observed.alarms:
        return f"the alarm {join_names({a.name for a in observed.alarms})} is raised"
    return _version_disagreement(observed)


def _version_disagreement(observed: Observation) -> str:
    """A cluster takes four seconds to agree on the minor of its last member; a further one would then be too new."""
    versions = sorted(set(observed.versions()))
    if len(versions) > 1:
        return f"the members run {' and '.join(map(str, versions))}"
    cluster_minor = observed.protocol.line
    if cluster_minor is not None and cluster_minor != versions[0].line:
        return f"the members have yet to agree on {versions[0].major}.{versions[0].minor}"
    return ""


def auth_upgrade_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """3.5 logs users and roles in another form: followers of the other minor would apply it wrongly.

    Source: etcd, "Upgrade etcd from 3.4 to 3.5".
    """
    if not observed.protocol.authenticates or not oldest.line < AUTH_LOG_CHANGED_IN <= desired.line:
        return ""
    ours = observed.spec.auth is not None and observed.spec.auth.enabled
    way = "spec.auth.enabled: false" if ours else "etcdctl auth disable"
    return (
        f"{oldest} and {desired} log users and roles differently, so that members of both cannot be mixed while "
        f"authentication is on; turn it off ({way}), upgrade, and turn it on again"
    )


def required_raft_index(observed: Observation, oldest: Version, desired: Version) -> int:
    """The raft index that the members have to pass before the minor may read their logs; 0 where they have.

    See old_log.
    """
    if not any(oldest.line < first <= desired.line for first in (V2_STORE_REMOVED_IN, V2_LOG_UNREADABLE_SINCE)):
        return 0
    until = v2_free_index(observed, oldest)
    return until if any(m.raft_index < until for m in observed.members) else 0


def empty_keyspace_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """3.5 takes members for removed ones where it reads its log from the very beginning, as it does when no key was
    ever written; 3.6 then believes it, and members of a healthy cluster end (seen with 3.4.23 -> 3.5.35 -> 3.6.16).
    """
    if not oldest.line < NO_V2_WRITES_SINCE <= desired.line or any(m.revision != 1 for m in observed.members):
        return ""
    return "a first key has to be written: 3.5 cannot tell members that were removed in a log from before any"


def v2_api_blocker(observed: Observation, oldest: Version, desired: Version) -> str:
    """3.6 does not start on data of the v2 API, which is off unless the user turned it on.

    What an earlier version may have left there nobody can be asked for over the network: the first member then ends
    with "disallowed custom content in v2store", the upgrade stalls there, and can be turned round.
    Source: etcd, "Upgrade etcd from v3.5 to v3.6".
    """
    if not oldest.line < V2_STORE_REMOVED_IN <= desired.line:
        return ""
    on = [
        name
        for name in _V2_API_VARIABLES
        if etcd_env(observed.spec.pod_template).get(name, "").lower() in {"true", "1", "t"}
    ]
    if not on:
        return ""
    return (
        f"{on[0]} turns the v2 API on, and {desired} does not start on its data; move what is needed to v3 keys, take "
        "the variable out, and see with `etcdutl check v2store` that none is left"
    )


def await_pre_upgrade_snapshot(observed: Observation, desired: Version) -> PendingSnapshot | None:
    """Hold a new minor back until a snapshot was taken since it was asked for; None where there is one, or no place.

    What the newer minor has written into its data the older one may not read. The Job is named for the minor and for
    the edit that asked for it (metadata.generation).
    Source: etcd, "Upgrade etcd from v3.5 to v3.6" and "Downgrade etcd from v3.6 to v3.5": back up first.
    """
    if default_destination(observed.spec.snapshots) is None:
        return None
    before = f"{observed.key.name}-before-{desired.major}-{desired.minor}"
    return require_snapshot(
        observed.snapshots,
        observed.now,
        lambda attempt: job_name(before, f"{observed.meta.generation}-{attempt}"),
        lambda name: snapshot_job(observed, name),
    )


def no_snapshot_warning(observed: Observation) -> str:
    """To follow the sentence that a new minor comes, where nobody said where a snapshot could go."""
    if default_destination(observed.spec.snapshots) is not None:
        return ""
    return "; no snapshot was taken before, since spec.snapshots names no place for one"
