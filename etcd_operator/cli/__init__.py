"""What the `triad` command knows about etcd. Each command imports only the module that it needs."""

from common.sdk import Application, ClusterKind, Resource
from common.sdk.cli import IN_POD_TEMPLATE, RESTARTED_AT
from common.sdk.resources import label_keys

APPLICATION = Application(
    title="etcd",
    package="etcd_operator",
    operator_name="etcd-operator",
    clusters=(
        ClusterKind(Resource("data.triad.dev", "v1", "EtcdCluster", "etcdclusters"), ("etcd",), IN_POD_TEMPLATE),
        ClusterKind(
            Resource("etcd.database.coreos.com", "v1beta2", "EtcdCluster", "etcdclusters"),
            ("etcd-v1beta2", "etcd"),
            ("pod", "annotations", RESTARTED_AT),
        ),
        ClusterKind(
            Resource("etcd.coreos.com", "v1beta1", "Cluster", "clusters"),
            ("etcd-v1beta1", "etcd"),
            ("pod", "labels", label_keys.RESTARTED_AT),  # this kind cannot annotate its pods
        ),
    ),
    snapshot=Resource("data.triad.dev", "v1", "EtcdSnapshot", "etcdsnapshots"),
    restore=Resource("data.triad.dev", "v1", "EtcdRestore", "etcdrestores"),
    rehearsal=ClusterKind(
        Resource("data.triad.dev", "v1", "EtcdRehearsal", "etcdrehearsals"), ("etcdrehearsal", "rehearsal")
    ),
    user=ClusterKind(Resource("data.triad.dev", "v1", "EtcdUser", "etcdusers"), ("etcduser", "user")),
    cluster_class=ClusterKind(
        Resource("data.triad.dev", "v1", "EtcdClass", "etcdclasses", namespaced=False), ("etcdclass", "class")
    ),
    position=1,
)
