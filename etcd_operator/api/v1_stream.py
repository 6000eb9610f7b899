"""The spec and status types of continuous backup."""

from __future__ import annotations

from typing import Annotated

from common.resources.fields import doc
from common.snapshot.api import ScheduleWithDrill


class EtcdSchedule(ScheduleWithDrill, rename="camel", frozen=True, kw_only=True):
    """A schedule of snapshots, with optional restore drills and continuous backup."""

    continuous: Annotated[
        bool, doc("Also stream every revision to the destination, for point-in-time recovery. Defaults to false.")
    ] = False
