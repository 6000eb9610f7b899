"""What the `triad` command knows about Elasticsearch. Each command imports only the module that it needs."""

from common.sdk import Application, ClusterKind, Resource
from common.sdk.cli import RESTARTED_AT

APPLICATION = Application(
    title="Elasticsearch",
    package="es_operator",
    operator_name="es-operator",
    clusters=(
        ClusterKind(
            Resource("data.triad.dev", "v1", "ElasticsearchCluster", "elasticsearchclusters"),
            ("es", "elasticsearch", "escluster"),
            ("restartedAt",),  # not in the node sets: the next apply would replace their list, and restart them again
        ),
        ClusterKind(
            Resource("enterprises.upmc.com", "v1", "ElasticsearchCluster", "elasticsearchclusters"),
            ("es-legacy", "es", "elasticsearch"),
            ("annotations", RESTARTED_AT),
            pausable=False,
        ),
    ),
    snapshot=Resource("data.triad.dev", "v1", "ElasticsearchSnapshot", "elasticsearchsnapshots"),
    restore=Resource("data.triad.dev", "v1", "ElasticsearchRestore", "elasticsearchrestores"),
    rehearsal=ClusterKind(
        Resource("data.triad.dev", "v1", "ElasticsearchRehearsal", "elasticsearchrehearsals"),
        ("elasticsearchrehearsal", "esrehearsal", "rehearsal"),
    ),
    user=ClusterKind(
        Resource("data.triad.dev", "v1", "ElasticsearchUser", "elasticsearchusers"),
        ("esuser", "elasticsearchuser", "user"),
    ),
    configurations=(
        ClusterKind(Resource("data.triad.dev", "v1", "ElasticsearchConfig", "elasticsearchconfigs"), ("esconfig",)),
    ),
    cluster_class=ClusterKind(
        Resource("data.triad.dev", "v1", "ElasticsearchClass", "elasticsearchclasses", namespaced=False),
        ("elasticsearchclass", "class"),
    ),
    position=2,
)
