"""The live import of a running etcd cluster into a v1 EtcdCluster."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import Destination, doc, matching
from common.sdk.resources import ObjectName, StatusMessage

ENDPOINT_PATTERN = r"https?://([A-Za-z0-9][-A-Za-z0-9._]*|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}/?"
Endpoint = Annotated[
    str, matching(ENDPOINT_PATTERN, "a URL with a port, such as http://etcd.default.svc:2379"), Meta(max_length=300)
]


class ImportFrom(Struct, rename="camel", frozen=True, kw_only=True):
    """A running etcd cluster to take over. If it has authentication enabled, also set spec.auth.rootPasswordSecret."""

    endpoints: Annotated[
        list[Endpoint],
        doc("Client URLs of the source cluster, such as http://etcd.default.svc:2379. One is enough."),
        Meta(min_length=1, max_length=16),
    ]
    client_secret: Annotated[
        ObjectName | None,
        doc(
            "Secret for https endpoints, with ca.crt and, if the source requires a client certificate, tls.crt and "
            "tls.key. Defaults to the Secret that the operator uses for this cluster's members."
        ),
    ] = None
    destination: Annotated[
        Destination | None,
        doc("Location of the snapshot that precedes any change. Defaults to that of the first schedule."),
    ] = None
    skip_snapshot: Annotated[bool, doc("Import without taking a snapshot first.")] = False
    ignore: Annotated[
        list[Annotated[str, Meta(max_length=300)]],
        doc("Names of the entries in status.import.differences that you accept, such as ETCD_MAX_TXN_OPS."),
        Meta(max_length=256),
    ] = []
    cutover: Annotated[
        bool, doc("Move the leadership to the new members and remove the source's members. This cannot be undone.")
    ] = False
    abort: Annotated[
        bool, doc("Remove the new members from the source and delete their volumes. Ignored once the cutover began.")
    ] = False

    def __post_init__(self) -> None:
        if self.skip_snapshot and self.destination is not None:
            raise ValueError("set destination or skipSnapshot, not both")
        if len({url.partition(":")[0] for url in self.endpoints}) > 1:
            raise ValueError("endpoints mixes http and https; use one of them")

    @property
    def uses_tls(self) -> bool:
        """Whether the endpoints are https URLs."""
        return self.endpoints[0].startswith("https:")


class ImportStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Progress of the live import."""

    phase: Annotated[
        str,
        doc("Checking, Snapshotting, Joining, ReadyForCutover, CuttingOver, Completed, Aborting or Aborted."),
    ] = ""
    message: StatusMessage = ""
    source_members: Annotated[list[str], doc("Names of the source's members that are still in the cluster.")] = []
    differences: Annotated[
        list[str],
        doc("What the new members lack of the source, or what endangers them, each with a name and a remedy."),
    ] = []
    snapshot_key: Annotated[str, doc("Object key of the snapshot that was taken before the first change.")] = ""
