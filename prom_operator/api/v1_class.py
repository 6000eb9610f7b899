"""The `data.triad.dev/v1` PrometheusClass, for all kinds that run pods."""

from common.sdk import Resource
from common.sdk.classes import class_kind
from prom_operator.api import agent, alertmanager, thanos_ruler, v1

_RESOURCE = Resource("data.triad.dev", "v1", "PrometheusClass", "prometheusclasses", namespaced=False)
KIND = class_kind(_RESOURCE, v1.KIND, agent.KIND, alertmanager.KIND, thanos_ruler.KIND)
