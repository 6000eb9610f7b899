"""The annotations that triad sets for more than one application."""

from common.keys.declaration import On, ValueType, record

# Custom resources
LAST_ACCEPTED_SPEC = record(
    "last-accepted-spec", [On.RESOURCES], ValueType.TEXT, "The spec that stays in effect while an edit is rejected."
)
INSTALLATION = record("installation", [On.RESOURCES], ValueType.TEXT, "The installation that manages the resource.")
INSTALLATION_PROBE = record(
    "installation-probe", [On.RESOURCES], ValueType.TEXT, "Another installation's check that the first one still runs."
)
WATCHED_NAMESPACES = record(
    "watched-namespaces",
    ["Lease"],
    ValueType.TEXT,
    "Digests of the watched namespaces, or `*` for all.",
)
INVENTORY = record("inventory", [On.RESOURCES], ValueType.JSON, "The objects that an imported resource waits for.")
BACKUP_LOCATIONS = record(
    "backup-locations", ["Prometheus"], ValueType.JSON, "The current and former places that hold its backups."
)
START_SECONDS = record(
    "start-seconds", [On.RESOURCES], ValueType.NUMBER, "How long a new cluster took to become available."
)
START_DETAILS = record(
    "start-details", [On.RESOURCES], ValueType.JSON, "The layout of that start, and how long it restored data."
)
LAYOUT = record("layout", [On.RESOURCES], ValueType.TEXT, "The members and storage that a recovery has to create.")
RUN_RECORD = record(
    "run-record", [On.SNAPSHOTS, On.RESTORES], ValueType.JSON, "The result, which keeps a copy from running again."
)
CARRIED_OUT = record("carried-out", [On.CLUSTERS], ValueType.JSON, "The restores that must not run again after a loss.")
RESTORE_UID = record("restore-uid", [On.RESOURCES, "PVC"], ValueType.UID, "The restore that created the object.")
COPY_HIDDEN_LABELS = record(
    "copy-hidden-labels", [On.RESOURCES], ValueType.TEXT, "The labels that the pods lack while the cluster is a copy."
)
REHEARSAL_UID = record("rehearsal-uid", [On.RESOURCES], ValueType.UID, "The rehearsal whose copy the cluster is.")
REHEARSAL_PROGRESS = record("rehearsal-progress", [On.RESOURCES], ValueType.JSON, "What a rehearsal did to its copy.")
REHEARSAL_DEADLINE = record(
    "rehearsal-deadline",
    [On.RESOURCES],
    ValueType.NUMBER,
    "The Unix time at which a copy without its rehearsal is deleted.",
)
REBALANCED = record("rebalanced", [On.RESOURCES], ValueType.TEXT, "The last restart that was to spread the pods.")
VOLUME_MOVES = record("volume-moves", [On.RESOURCES], ValueType.JSON, "The PVCs that a volume move has yet to replace.")
SETTLED_RELEASE = record(
    "settled-release", [On.RESOURCES], ValueType.JSON, "The version and images to which a return needs no rehearsal."
)
CLASS_ORIGIN = record(
    "class-origin",
    [On.RESOURCES, "PVC"],
    ValueType.JSON,
    "The class and version, for a recreated or imported resource.",
)
SCHEMA_REVISION = record(
    "schema-revision", ["CRD"], ValueType.NUMBER, "Keeps an older operator from reverting the schema."
)

# Generated objects
APPLIED_HASH = record("applied-hash", [On.GENERATED], ValueType.DIGEST, "The manifest that was last applied.")
BUILT_HASH = record("built-hash", ["Job"], ValueType.DIGEST, "The manifest without the common metadata.")
CREATED_FOR_VOLUME = record(
    "created-for-volume", ["StatefulSet"], ValueType.TEXT, "The volume settings that it was created for."
)
EXCLUSIVE = record("exclusive", ["Job"], ValueType.TEXT, "No other Job replaces it while its pod may still run.")
COMMON_METADATA_KEYS = record(
    "common-metadata-keys",
    [On.GENERATED],
    ValueType.TEXT,
    "The labels and annotations that came from the common metadata.",
)
PREEXISTING = record(
    "preexisting", [On.GENERATED], ValueType.TEXT, "Someone else created the object, so it is never deleted."
)
LEGACY_CORRECTIONS = record(
    "legacy-corrections",
    ["StatefulSet"],
    ValueType.TEXT,
    "Whether the pods of a legacy cluster still ignore some fields.",
)
RETRY_POD_CREATION = record(
    "retry-pod-creation",
    ["StatefulSet", "Deployment", "CronJob", "Job"],
    ValueType.TEXT,
    "Changes to make Kubernetes retry a rejected pod.",
)
WHEN_SCALED_DOWN = record(
    "when-scaled-down", ["StatefulSet"], ValueType.TEXT, "What happens to the PVCs of removed pods."
)
HIBERNATED_REPLICAS = record(
    "hibernated-replicas", ["StatefulSet", "Deployment"], ValueType.NUMBER, "The number of pods to resume with."
)
VERSION = record("version", ["StatefulSet"], ValueType.TEXT, "The version of the application in its pods.")
CLAIM = record(
    "claim", ["StatefulSet", "Job"], ValueType.TEXT, "The digest of the PVC template, or the PVC that a Job probes."
)
PENDING_MOVE = record(
    "pending-move", ["PVC"], ValueType.JSON, "The smaller volume that a move has yet to replace it with."
)
DATA_RELEASE = record(
    "data-release", ["PVC"], ValueType.JSON, "The version and images that use the data, if upgrades are rehearsed."
)
RESIZE = record("resize", ["Pod"], ValueType.JSON, "An in-place resize that is under way, or why it was given up.")
RESIZED = record("resized", ["Pod"], ValueType.TEXT, "The pod started with other resources than it has now.")
DISMISSED_BEFORE = record("dismissed-before", ["Job"], ValueType.TEXT, "Only on search Jobs of earlier releases.")
COPY_DESTINATION = record("copy-destination", ["Job"], ValueType.TEXT, "Where the second copy of the backups goes.")

# Certificates and users
NOT_BEFORE = record("not-before", ["Secret"], ValueType.TIME, "When the certificate becomes valid.")
NOT_AFTER = record("not-after", ["Secret"], ValueType.TIME, "When the certificate expires.")
KEY_ID = record("key-id", ["Secret"], ValueType.TEXT, "The key of the current CA.")
TRUSTED_KEY_IDS = record("trusted-key-ids", ["Secret"], ValueType.TEXT, "The keys of all CAs in the bundle.")
TRUST_REVISION = record("trust-revision", ["Secret", "Pod"], ValueType.NUMBER, "The revision of the CA bundle.")
ISSUER_KEY_ID = record("issuer-key-id", ["Secret"], ValueType.TEXT, "The CA that signed the certificate.")
ISSUING_KEY_ID = record("issuing-key-id", ["Secret"], ValueType.TEXT, "The newest CA that every pod trusts.")
FINGERPRINT = record("fingerprint", ["Secret"], ValueType.DIGEST, "The certificate.")
SUBJECT = record("subject", ["Secret"], ValueType.DIGEST, "The names that the certificate was issued for.")
ROTATION = record("rotation", ["Secret"], ValueType.TEXT, "The last rotation request that was carried out.")
PREVIOUS_CAS = record("previous-authorities", ["Secret"], ValueType.JSON, "How long each previous CA stays in use.")
SPENT_DROP_REQUEST = record(
    "spent-drop-request", ["Secret"], ValueType.TEXT, "A request to remove a CA that no longer applies."
)
CROSS_SIGNER = record("cross-signer", ["Secret"], ValueType.TEXT, "The company CA that the certificate leads to.")
KEYS = record("keys", ["Secret"], ValueType.TEXT, "The entries of a user's Secret that the operator wrote.")
USER_IDENTITY = record("user-identity", ["Secret"], ValueType.TEXT, "The user that the credentials belong to.")

# Replicated applications
EXTRA_OBJECT = record(
    "extra-object", [On.GENERATED], ValueType.TEXT, "The name of an SDK application's additional object."
)
TEMPLATE_DIGEST = record(
    "template-digest", ["StatefulSet", "Pod"], ValueType.DIGEST, "The pod template of an SDK application."
)
CERTIFICATE_EXPIRES = record(
    "certificate-expires", ["Pod"], ValueType.NUMBER, "When the certificate that the pod started with expires."
)
STORAGE_CLASS = record(
    "storage-class", ["StatefulSet", "ConfigMap"], ValueType.TEXT, "The StorageClass that it was created for."
)
STORAGE_SIZE = record(
    "storage-size", ["StatefulSet", "ConfigMap"], ValueType.NUMBER, "The size in bytes that it was created for."
)
RESOURCE_UID = record("resource-uid", ["ConfigMap"], ValueType.UID, "The resource that the state belongs to.")
DATA_ID = record("data-id", ["PVC", "ConfigMap"], ValueType.TEXT, "The identity of the data.")
DATA_ORIGIN = record("data-origin", ["PVC"], ValueType.JSON, "The backup that the data came from.")
RESTORE_TARGET = record("restore-target", ["PVC"], ValueType.TEXT, "The PVC was created for a restore.")
REPLICATED_DATA_ID = record(
    "replicated-data-id", ["ConfigMap"], ValueType.TEXT, "The data that all PVCs have once had."
)
