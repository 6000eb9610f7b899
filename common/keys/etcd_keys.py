"""The annotations that the etcd operator sets."""

from common.keys.declaration import ValueType, record

VERSION = record("etcd-version", ["StatefulSet"], ValueType.TEXT, "The deployed version.")
IMAGE = record("etcd-image", ["StatefulSet"], ValueType.TEXT, "The deployed image.")
RELEASE = record(
    "etcd-release",
    ["EtcdCluster", "Cluster"],
    ValueType.TEXT,
    "The deployed version and image, in case the StatefulSet is lost.",
)
CLAIM = record("etcd-claim", ["StatefulSet"], ValueType.JSON, "The PVC spec that it was created for.")
DEFAULT_QUOTA = record(
    "etcd-default-quota",
    ["StatefulSet", "PVC"],
    ValueType.NUMBER,
    "The quota in bytes that was derived from the volume size.",
)
TLS = record("etcd-tls", ["StatefulSet", "PVC"], ValueType.TEXT, "The TLS settings in effect.")
TRUST = record("etcd-trust", ["Pod"], ValueType.TEXT, "The CAs that the member read at startup.")
HAD_USERS = record("etcd-had-users", ["Secret"], ValueType.TEXT, "The CA has issued certificates for EtcdUsers.")
RENEWAL_REQUESTED = record(
    "etcd-renewal-requested", ["Certificate"], ValueType.TEXT, "When cert-manager was last asked to renew it early."
)
HISTORY = record("etcd-history", ["PVC"], ValueType.JSON, "Where the data came from.")
LEARNER_GUARD = record("etcd-learner-guard", ["Pod"], ValueType.TEXT, "The pod template keeps learners from clients.")
TOLERATES_DEFRAGMENTATION = record(
    "etcd-tolerates-defragmentation", ["Pod"], ValueType.TEXT, "The liveness probe passes during a defragmentation."
)
KEPT_PROBE = record(
    "etcd-kept-probe",
    ["StatefulSet"],
    ValueType.TEXT,
    "The pod template that keeps the liveness probe of an earlier release, to avoid a restart.",
)
IMPORT = record("etcd-import", ["EtcdCluster"], ValueType.TEXT, "The progress of an import.")
