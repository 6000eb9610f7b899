"""The labels that triad sets."""

from common.keys.declaration import BOOLEAN, On, ValueType, label

KIND = label("kind", [On.GENERATED], ValueType.TEXT, "The kind and API group of the owner.")
NAMESPACE = label("namespace", [On.GENERATED], ValueType.TEXT, "The namespace of the owner of a cluster-scoped object.")
SERVES_CLIENTS = label("serves-clients", ["Pod"], BOOLEAN, "Whether the client Service selects the pod.")
SCHEDULE = label("schedule", ["CronJob", "Job"], ValueType.TEXT, "The schedule that takes the snapshot.")
LOCATION = label(
    "location", ["CronJob", "Job"], ValueType.TEXT, "A digest of the destination that a schedule writes to."
)
SNAPSHOT = label("snapshot", ["Job"], ValueType.TEXT, "The resource that requested the snapshot.")
COPY = label("copy", ["CronJob", "Job"], ValueType.TEXT, "The schedule whose backups are copied.")
RESTORE = label("restore", ["Job"], ValueType.TEXT, "The resource that requested the restore.")
ISOLATED = label(
    "isolated", ["Pod"], ValueType.TEXT, "Marks a pod of a rehearsal or drill. The value names its NetworkPolicy."
)
AWAITS_INITIAL_RESTORE = label(
    "awaits-initial-restore",
    ["Service"],
    ValueType.TEXT,
    "A selector that matches no pod, which keeps clients away until a new or restored cluster has started.",
)

# etcd
RESTORE_ID = label("restore-id", ["Job"], ValueType.TEXT, "The ID of an etcd restore.")
RESTORE_PART = label("restore-part", ["Job"], ValueType.TEXT, "The Job's step in an etcd restore.")
RESTORE_MEMBER = label("restore-member", ["Job"], ValueType.TEXT, "The etcd pod whose volume the Job uses.")
RESTORE_SOURCE = label("restore-source", ["Job"], ValueType.DIGEST, "The destination that an etcd restore reads.")
RESTARTED_AT = label("restarted-at", ["Pod"], ValueType.TEXT, "When `triad restart` restarted an etcd v1beta1 cluster.")

# Elasticsearch
GROUP = label("group", ["StatefulSet", "Pod", "PVC"], ValueType.TEXT, "The StatefulSet of an Elasticsearch node.")
MASTER_ELIGIBLE = label("master-eligible", ["Pod"], BOOLEAN, "Marks a master-eligible Elasticsearch node.")
BESIDE = label(
    "beside", [On.GENERATED], ValueType.TEXT, "Marks an optional object, such as the Elasticsearch exporter."
)
TRIAL = label("trial", ["Job"], ValueType.TEXT, "Marks a Job that only verifies a snapshot repository.")

# Prometheus
SOURCE = label("source", ["Job"], ValueType.TEXT, "The Prometheus replica that a snapshot reads.")
PROMETHEUS_UID = label("prometheus-uid", ["Job"], ValueType.UID, "The Prometheus that a snapshot reads.")
SNAPSHOT_ROLE = label("snapshot-role", ["Job"], ValueType.TEXT, "Whether a snapshot is a fallback or a follow-up.")
MOVED_KIND = label("moved-kind", ["Job", "Pod"], ValueType.TEXT, "The kind of the server whose volume the Job moves.")
