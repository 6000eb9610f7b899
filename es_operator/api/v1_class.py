"""The `data.triad.dev/v1` ElasticsearchClass."""

from common.sdk import Resource
from common.sdk.classes import BackupSupport, class_kind
from es_operator.api import v1

KIND = class_kind(
    Resource("data.triad.dev", "v1", "ElasticsearchClass", "elasticsearchclasses", namespaced=False),
    v1.KIND,
    revision=2,
    backups=BackupSupport(client_encryption=False),
)
