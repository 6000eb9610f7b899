"""Finds the members that would not recognize the operator as root, because they have not restarted with the flag."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import POD, ObjectMeta
from common.sdk.kube import Forbidden, Lookup
from etcd_operator.auth.login import certificate_is_root
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import MemberPod
from etcd_operator.workload.names import CONTAINER

_FLAG = "--client-cert-auth"


class _Container(Struct):
    name: str
    args: tuple[str, ...] = ()


class _PodSpec(Struct):
    containers: tuple[_Container, ...]


class _Pod(Struct):
    metadata: ObjectMeta
    spec: _PodSpec


async def with_certificate_checks(observed: Observation, lookup: Lookup | None) -> Observation:
    """Read the members' flags, which the pod cache omits, if authentication is about to be enabled."""
    desired = observed.spec.auth
    live = observed.auth.live
    enables = desired is not None and desired.enabled and live is not None and not live.enabled
    if lookup is None or not enables or observed.auth.login is not None or not certificate_is_root(observed.tls):
        return observed
    return replace(observed, pods=tuple([await _checked(pod, observed.key.namespace, lookup) for pod in observed.pods]))


async def _checked(pod: MemberPod, namespace: str, lookup: Lookup) -> MemberPod:
    try:
        found = await lookup.live(POD, namespace, pod.name, _Pod)
    except Forbidden:
        found = None
    if found is None or found.metadata.uid != pod.uid:
        return replace(pod, ignores_client_certificates=pod.outdated)
    args = (arg for container in found.spec.containers if container.name == CONTAINER for arg in container.args)
    return replace(pod, ignores_client_certificates=not any(arg.startswith(_FLAG) for arg in args))
