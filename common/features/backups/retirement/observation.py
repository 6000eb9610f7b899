"""The observed state of a cluster's own retirement."""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.control.plan import Condition
from common.resources.class_merge import SCHEDULES
from common.resources.class_record import ClassRecord
from common.workload.pod_template import as_mapping, as_mappings
from common.workload.retirement import Retirement

APPLICATION = "backup-retirement"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""


class RecordingJob(Struct, frozen=True, kw_only=True):
    """A Job that stores or withdraws the record in one location."""

    uid: str
    ended: float = 0.0
    """Seconds since the epoch; 0 while it runs."""
    problem: str = ""
    """Why it failed, or why its pod does not start."""


class ObservedRetirement(Struct, frozen=True, kw_only=True):
    """The default is that of a cluster that was never retired."""

    declared: Retirement | None = None
    jobs: Mapping[str, RecordingJob] = {}
    reported: Condition | None = None
    class_secrets: frozenset[str] = frozenset()
    """The Secrets of the destinations that come from its class. Only there can backups expire without the cluster."""
    without_secret: tuple[str, ...] = ()
    """The URLs of the former locations that no Job can reach."""


def class_secrets(record: ClassRecord | None) -> Iterator[str]:
    """Yield the Secret of each destination that a cluster has from its class."""
    for schedule in () if record is None else record.schedules or as_mappings(record.defaults.get(SCHEDULES)):
        for fields in (schedule, as_mapping(schedule.get("copy"))):
            if name := as_mapping(fields.get("destination")).get("secretName"):
                yield name
