"""The annotations that the Elasticsearch operator sets."""

from common.keys.declaration import ValueType, record

# Custom resources
ITEMS = record("items", ["ElasticsearchConfig"], ValueType.JSON, "What the resource has created in Elasticsearch.")
RECOVERY_SOURCES = record(
    "recovery-sources",
    ["ElasticsearchRestore"],
    ValueType.JSON,
    "The repositories that an optional restore has selected.",
)
VOLUME_MOVE = record("es-volume-move", ["ElasticsearchCluster"], ValueType.JSON, "The progress of a volume move.")

# Workloads
ORIGINAL_IMAGE = record(
    "original-image", ["StatefulSet"], ValueType.TEXT, "The image before the registry mirror was applied."
)
TEMPLATE_HASH = record(
    "template-hash", ["StatefulSet"], ValueType.DIGEST, "A pod template that keeps its defaults until the next rollout."
)
UNSIZED_TEMPLATE_HASH = record(
    "unsized-template-hash",
    ["StatefulSet"],
    ValueType.DIGEST,
    "The pod template of `template-hash`, without its resources.",
)
TLS = record("es-tls", ["StatefulSet", "PVC"], ValueType.JSON, "The TLS settings, in case the ConfigMap is lost.")
SETTINGS = record("es-settings", ["StatefulSet"], ValueType.TEXT, "The settings file, in case the ConfigMap is lost.")
SERVER_HOST = record("server-host", ["Deployment"], ValueType.TEXT, "The address that Kibana listens on.")

# Pods
CONFIG_HASH = record("config-hash", ["Pod"], ValueType.DIGEST, "The configuration that the pod started with.")
SECURE_SETTINGS = record("secure-settings", ["Pod"], ValueType.DIGEST, "The secure settings that need a restart.")
CERTIFICATES = record("certificates", ["Pod"], ValueType.DIGEST, "The certificates of a pod that cannot reload them.")
PASSWORD = record("password", ["Pod"], ValueType.TEXT, "The revision of the password that Kibana or the exporter uses.")
POD_DEFAULTS = record("pod-defaults", ["Pod"], ValueType.NUMBER, "The revision of the defaults in the pod template.")
DEFAULT_MEMORY = record(
    "default-memory", ["Pod", "PVC"], ValueType.TEXT, "The cluster was created with a default memory limit."
)
FILES = record("files", ["Pod"], ValueType.TEXT, "The certificates and users that the kubelet was prompted to sync.")
S3_ACCESS = record("s3-access", ["Pod"], ValueType.JSON, "How the node can reach snapshot repositories.")
ADOPTED = record("adopted", ["Pod"], ValueType.TEXT, "The source of a takeover created the pod.")

# Volumes
DRAINED = record("drained", ["PVC"], ValueType.UID, "Its node held no shard when it was removed.")
CLUSTER_RECORD = record(
    "cluster-record", ["PVC"], ValueType.TEXT, "The cluster UUID, and the newest version and image that have run."
)
INITIAL_RESTORE = record("initial-restore", ["PVC"], ValueType.TEXT, "The state of the cluster's initial restore.")

# Secrets
KEYSTORE = record("keystore", ["Secret", "Pod"], ValueType.TEXT, "The state of the keystore's entries.")
KEYS_OF_GENERATION = record(
    "keys-of-generation",
    ["Secret"],
    ValueType.NUMBER,
    "The generation of the resource that the credentials were copied from.",
)
USERS = record("users", ["Secret"], ValueType.DIGEST, "The users, roles and password versions of the file realm.")
ACCOUNTS = record("accounts", ["Secret"], ValueType.DIGEST, "The accounts of the file realm.")
INVALIDATED = record("invalidated", ["Secret"], ValueType.TEXT, "The last completed invalidation of credentials.")
