"""Calls of etcd's API that heal and maintain, as steps of a plan."""

from __future__ import annotations

from common.control.plan import Call
from etcd_operator.care.alarm import Alarm


class CareCall(Call, frozen=True):
    """What care.act carries out."""


class Compact(CareCall, frozen=True):
    """Forget the history before a revision, to make room."""

    revision: int


class Defragment(CareCall, frozen=True):
    """Rewrite one member's database without its holes; the member serves nobody meanwhile."""

    pod: str
    id: int


class GrowClaim(CareCall, frozen=True):
    """Ask for a larger volume. Nothing makes one smaller again."""

    claim: str
    uid: str
    size: str
    """As a quantity."""


class ConfirmNoVolume(CareCall, frozen=True):
    """A live look that changes nothing: no member ever had a volume."""

    stateful_set: str
    """Its UID; empty where there is to be none."""


class ConfirmNothingLeft(CareCall, frozen=True):
    """A live read that changes nothing: there is no member list, StatefulSet or PVC of an earlier cluster."""


class ConfirmClaimsStay(CareCall, frozen=True):
    """A live read that changes nothing: the PVCs of these pods are not being deleted."""

    pods: tuple[str, ...]


class Disarm(CareCall, frozen=True):
    """Clear an alarm whose cause is mended."""

    alarm: Alarm
