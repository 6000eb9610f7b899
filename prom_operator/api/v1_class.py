"""The `data.triad.dev/v1` PrometheusClass, for all kinds that run pods."""

from common.sdk import Resource
from common.sdk.classes import BackupSupport, class_kind
from prom_operator.api import agent, alertmanager, thanos_ruler, v1
from prom_operator.api.v1_snapshot import ClassSchedules

_RESOURCE = Resource("data.triad.dev", "v1", "PrometheusClass", "prometheusclasses", namespaced=False)
_BACKUPS = BackupSupport(separate_schedules={v1.KIND: ClassSchedules})
KIND = class_kind(_RESOURCE, v1.KIND, agent.KIND, alertmanager.KIND, thanos_ruler.KIND, revision=2, backups=_BACKUPS)
