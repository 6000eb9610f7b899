"""Observes the search for the history that a PrometheusRestore may have started before it was applied again."""

import msgspec
from msgspec.structs import replace

from common.sdk import CustomResource, Key, World
from common.sdk.recovery import BackupSearch, RestoreFields, observe_search
from prom_operator.api.v1 import KIND, PrometheusSpec
from prom_operator.api.v1_restore import PrometheusRestoreSpec
from prom_operator.backup.class_schedules import ClassSchedules
from prom_operator.prometheus.observe import backup_locations
from prom_operator.restore.observation import SnapshotLocation


def observe_own_history(
    key: Key, resource: CustomResource, template: PrometheusSpec, location: SnapshotLocation | str, world: World
) -> BackupSearch:
    """Observe the search of the schedules of the Prometheus that a restore creates."""
    spec: PrometheusRestoreSpec = resource.spec
    server = Key(KIND.key, key.namespace, spec.prometheus_name)
    # A restore under another name is a new request, and one with the same name may have stayed in Git.
    fields = {"restore": key.name, **msgspec.to_builtins(spec.source)}
    place = None if isinstance(location, str) else (location.destination, location.prefix)
    locations = backup_locations(server, template, ClassSchedules(), world)
    search = observe_search(key, resource, world, locations, RestoreFields(fields, place))
    return replace(search, setting="spec.source")
