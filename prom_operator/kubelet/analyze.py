"""Compare the kubelet objects with the live ones, and return the writes that are needed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from common.sdk import Manifest
from common.sdk.kube import covers
from prom_operator.kubelet import objects
from prom_operator.kubelet.objects import SKIP_MIRROR
from prom_operator.kubelet.observation import Address
from prom_operator.settings import KubeletSettings

MAX_SLICE_ENDPOINTS = 512  # as in prometheus-operator; the API allows 1,000


class Write(NamedTuple):
    """A creation if there is no `live` object, a deletion if there is no `body`, and otherwise a merge patch."""

    live: Manifest | None
    body: Manifest | None


def update(live: Manifest | None, desired: Manifest) -> Iterator[Write]:
    """Yield the write that makes an object as desired, if any. Labels and annotations that others added stay.

    Unlike an apply, a merge patch also removes a port or the skip-mirror label that prometheus-operator wrote.
    """
    if live is None:
        yield Write(None, desired)
        return
    fields = {key: value for key, value in desired.items() if key not in ("apiVersion", "kind")}  # lists omit these
    labels = {SKIP_MIRROR: None, **desired["metadata"]["labels"]}
    if not covers(live, fields) or live["metadata"]["labels"].get(SKIP_MIRROR) != labels[SKIP_MIRROR]:
        metadata = {**desired["metadata"], "labels": labels, "resourceVersion": live["metadata"]["resourceVersion"]}
        yield Write(live, {**fields, "metadata": metadata})


def update_slices(
    settings: KubeletSettings, addresses: Sequence[Address], service: Manifest, live: Sequence[Manifest]
) -> Iterator[Write]:
    """Yield the writes for the EndpointSlices. Each IP is listed once, and stays in its slice.

    An address that moved to another slice would be missing or duplicated between the two writes.
    """
    unplaced = {address.ip: address for address in addresses}
    slices: list[tuple[Manifest | None, str, list[Address]]] = []
    for found in live:
        ips = (ip for endpoint in found.get("endpoints") or () for ip in endpoint["addresses"])
        slices.append((found, found["addressType"], [unplaced.pop(ip) for ip in ips if ip in unplaced]))
    for address in unplaced.values():
        with_room = (own for _, family, own in slices if family == address.family and len(own) < MAX_SLICE_ENDPOINTS)
        if (members := next(with_room, None)) is None:
            slices.append((None, address.family, [address]))
        else:
            members.append(address)
    for existing, family, members in slices:
        if members:
            yield from update(existing, objects.endpoint_slice(settings, family, members, service))
    yield from (Write(existing, None) for existing, _, members in slices if not members)
