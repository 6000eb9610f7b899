"""Stand-ins for the objects that ECK and Elastic's and Bitnami's charts create.

They keep the names, labels, owners, volumes, security contexts, certificates and settings, but not the scripts:
the probes only open a connection. To fit a restricted namespace on one node, they use the options that turn off the
sysctl container, memory mapping and required anti-affinity.
"""

from tests.support.es.sources.charts import bitnami_chart, elastic_chart
from tests.support.es.sources.eck_objects import eck
from tests.support.es.sources.objects import (
    ECK_API,
    ECK_CRD,
    ECK_LABEL,
    HOME,
    IMAGE,
    PASSWORD,
    RESOURCES,
    RESTRICTED,
    VERSION,
    Source,
    budget,
    make,
    secret,
    service,
    stateful_set,
    variables,
)

__all__ = [
    "ECK_API",
    "ECK_CRD",
    "ECK_LABEL",
    "HOME",
    "IMAGE",
    "PASSWORD",
    "RESOURCES",
    "RESTRICTED",
    "SOURCES",
    "VERSION",
    "Source",
    "budget",
    "eck",
    "elastic_chart",
    "make",
    "secret",
    "service",
    "stateful_set",
    "variables",
]

SOURCES = {"eck": eck, "elastic": elastic_chart, "bitnami": bitnami_chart}
