"""The annotations that the Prometheus operator sets."""

from common.keys.declaration import On, ValueType, record

RUNNING_VERSIONS = record("running-versions", [On.SERVERS], ValueType.TEXT, "The versions that the spec does not set.")
SAFE_DEFAULTS = record(
    "safe-defaults",
    [On.SERVERS, "StatefulSet", "PVC"],
    ValueType.TEXT,
    "The defaults that the server got when it was created.",
)
SIZE_LIMIT = record("size-limit", [On.SERVERS], ValueType.NUMBER, "The bytes to which a Prometheus limits its data.")
REHEARSAL_SNAPSHOT = record(
    "rehearsal-snapshot", [On.SERVERS], ValueType.TEXT, "The PrometheusSnapshot that a rehearsal's copy restores."
)
SIDECAR_SECRETS = record(
    "sidecar-secrets", [On.SERVERS], ValueType.DIGEST, "The first contents of the Secrets of the Thanos sidecar."
)

# StatefulSets
TEMPLATE = record("template", ["StatefulSet"], ValueType.DIGEST, "The pod template.")
CORRECTED_TEMPLATE = record(
    "corrected-template", ["StatefulSet"], ValueType.DIGEST, "The pod template that waits for the next rollout."
)
INHERITED = record(
    "inherited", ["StatefulSet"], ValueType.TEXT, "The pod template that was adopted from prometheus-operator."
)
RETAINED = record("retained", ["StatefulSet"], ValueType.TEXT, "When a surplus shard was scaled down.")
COMPARISON = record(
    "comparison", ["StatefulSet"], ValueType.TEXT, "Whether a rollout waits for the comparison of its first pod."
)
PARTITION_BEFORE_PAUSE = record(
    "partition-before-pause", ["StatefulSet"], ValueType.NUMBER, "The partition to restore once no PVC is Terminating."
)

# Pods
CONFIGURATION = record(
    "configuration", ["Pod"], ValueType.TEXT, "The configuration that the kubelet was prompted to sync."
)
CLUSTER_TLS = record(
    "cluster-tls", ["Pod"], ValueType.DIGEST, "The gossip TLS settings that Alertmanager started with."
)
READ_AT_START = record("read-at-start", ["Pod"], ValueType.DIGEST, "The files that Thanos reads only at startup.")

# Volumes
DATA_VERSION = record("data-version", ["PVC"], ValueType.TEXT, "The version that last ran on the volume.")
MOVE = record("move", ["PVC"], ValueType.JSON, "The progress of a volume move, on its staging PVC.")
MOVED_FROM = record("moved-from", ["PVC"], ValueType.TEXT, "The staging PVC that the data came from.")
RESTORE_STATE = record("restore-state", ["PVC"], ValueType.TEXT, "Whether a restore has filled the volume.")
ANCESTRY = record("ancestry", ["PVC"], ValueType.JSON, "The backup that the data came from.")
