"""The backups of an application that has one schedule."""

from common.control.key import Key
from common.features.backups.api import Destination, ScheduleWithDrill
from common.features.backups.driver import Backups
from common.features.backups.recovery.search import BackupSearch, SearchDriver
from common.features.backups.schedules.observation import ObservedSnapshots
from common.features.backups.workloads.jobs import JobTemplate

HOURLY = ScheduleWithDrill(name="hourly", schedule="@hourly", destination=Destination(bucket="backups"))
CRON_JOB = "db-snapshot-hourly"
JOB = JobTemplate(program="snapshot", namespace="ns", labels={}, owner={}, image="triad", arguments=["db"], longest=60)


def declared_backups(**changes):
    fields = {
        "key": Key("Db", "ns", "db"),
        "now": 0.0,
        "schedules": [HOURLY],
        "snapshots": ObservedSnapshots(),
        "name_prefix": "db",
        "snapshot_job": lambda schedule: JOB,
        "describe": lambda taken: taken.key,
        "application": SearchDriver(package="db", reference="db"),
        "origin": lambda: "empty",
        "search": lambda origin: BackupSearch(),
    }
    return Backups(**fields | changes)
