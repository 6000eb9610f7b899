"""What `triad doctor` and `triad support-bundle` know about etcd."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JOB, POD, PVC, CustomResource, Key
from common.sdk.cli import Arguments, conditions_by_type, explain
from common.sdk.doctor import Alerts, Check, Finding, Namespace, Profile, permissions
from common.sdk.kube import CRON_JOB
from etcd_operator.api.hub import hub_of
from etcd_operator.stream.observation import STREAM_CONDITION
from etcd_operator.watches import secret_references

STREAMS = Check("Continuous backup")


def secret_names(resource: CustomResource) -> frozenset[str]:
    """Return the Secrets that a cluster needs. Raises Refused."""
    hub_of(resource)  # or a spec that cannot be converted would seem to need none
    key = Key(resource.kind.key, resource.metadata.namespace, resource.metadata.name)
    return secret_references(key, resource).all_names


def check_continuous_backups(namespace: Namespace) -> Iterator[Finding]:
    """Report what the operator last learned from the streamers, including a permission that it lacks for them."""
    for cluster in namespace.clusters:
        if (found := conditions_by_type(cluster).get(STREAM_CONDITION)) is None:
            continue
        message = f"{cluster.name}: {found.message}"
        arguments = Arguments(cluster.argument, f"-n {namespace.name}")
        remedy = explain("etcd_operator", found.reason, arguments, of_run=True).remedy
        if found.status == "False":
            yield STREAMS.failed(message, remedy or "Read the log of the streamer's pod.")
        elif found.reason == "Streaming":
            yield STREAMS.ok(message)
        else:
            yield STREAMS.warning(message, remedy or "Wait, and run triad doctor again.")


PROFILE = Profile(
    secret_names,
    permissions("delete", POD, PVC, JOB, CRON_JOB),
    state_keys=frozenset(
        {"ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE", "cluster-id", "cluster-version", "members", "template"}
    ),
    checks={STREAMS.name: check_continuous_backups},
    alerts=Alerts(["triad-etcd"], generates_monitors=True),
)
