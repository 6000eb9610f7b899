"""The `data.triad.dev/v1` EtcdRehearsal."""

from __future__ import annotations

from typing import Annotated

from common.sdk import Label, RehearsalOptions, Resource, doc
from common.sdk.rehearsal import rehearsal_kind
from etcd_operator.api.v1 import EtcdClusterSpec


class EtcdRehearsalSpec(RehearsalOptions, rename="camel", frozen=True, kw_only=True):
    """The cluster and the edit to rehearse. The rehearsal runs once."""

    cluster_name: Annotated[Label, doc("Name of the etcd cluster in the same namespace. It is not changed.")]
    template: Annotated[EtcdClusterSpec, doc("The whole spec of the cluster after the edit.")]


KIND = rehearsal_kind(
    Resource("data.triad.dev", "v1", "EtcdRehearsal", "etcdrehearsals"),
    EtcdRehearsalSpec,
    "A trial of an edit on a disposable copy of an etcd cluster, restored from its newest backup.",
)
