"""The annotations and labels that users set."""

from common.keys.declaration import BOOLEAN, MetadataKey, On, ValueType, declare, removed, setting

CLASS = setting(
    "class",
    [On.SERVERS],
    ValueType.TEXT,
    "Names the [class](../classes.md) that supplies defaults and limits. An empty value means no class.",
    fields=("className",),
)

# Routine operations
MAINTENANCE_WINDOWS = setting(
    "maintenance-windows",
    [On.SERVERS],
    ValueType.WINDOWS,
    "Restricts restarts and other disruptive steps to these times.",
    fields=("maintenanceWindows",),
)
MAINTENANCE_UNTIL = setting(
    "maintenance-until", [On.WITH_WINDOWS], ValueType.TIME, "Opens a maintenance window until this time."
)
HIBERNATED = setting(
    "hibernated", [On.SERVERS], BOOLEAN, "Stops all pods and keeps the volumes.", fields=("hibernated",)
)
REBALANCING = setting(
    "rebalancing",
    [On.SERVERS],
    ("Report", "Move"),
    "Whether a pod is restarted to move it off a crowded node.",
    fields=("rebalancing",),
)
STORAGE_MAX_SIZE = setting(
    "storage-max-size",
    ["Prometheus", "PrometheusAgent"],
    ValueType.SIZE,
    "Expands a nearly full volume up to this size.",
    fields=("storage.maxSize", "nodeSets[].storage.maxSize"),
)
REHEARSAL = setting(
    "rehearsal",
    ["Prometheus"],
    ValueType.TEXT,
    "With `{beforeUpgrade: true}`, a version change waits until its rehearsal has passed.",
    fields=("rehearsal",),
)
REHEARSAL_CHECK = setting(
    "rehearsal-check",
    ["Prometheus"],
    ValueType.TEXT,
    "The Job that tests the copy in a rehearsal, as YAML or JSON.",
    fields=("rehearsal.check",),
)
SKIP_POD_DRY_RUN = setting(
    "skip-pod-dry-run",
    [On.CLUSTERS, On.SERVERS],
    BOOLEAN,
    "Restarts pods without a dry run of their replacements, for a policy that rejects the operator's request itself.",
)
ACCEPT_RECLAIM_POLICY = setting(
    "accept-reclaim-policy", ["PVC"], BOOLEAN, "Lets a backup PVC count even if its volume would be deleted with it."
)
STATIC_VOLUME_MOVES = setting(
    "static-volume-moves", [On.CLUSTERS, On.SERVERS], BOOLEAN, "Allows a volume move to existing PersistentVolumes."
)
DISRUPTION_BUDGET = setting(
    "disruption-budget",
    [On.SERVERS],
    BOOLEAN,
    "Whether each StatefulSet gets a PodDisruptionBudget.",
    fields=("podDisruptionBudget",),
)
COMMON_METADATA = setting(
    "common-metadata",
    [On.SERVERS, On.RESTORES],
    ValueType.METADATA,
    "Adds labels and annotations to the generated objects.",
    fields=("commonMetadata",),
)
ASSIGNED_UIDS = setting(
    "assigned-uids",
    ["EtcdCluster", "Cluster", "EtcdBackup", "ElasticsearchCluster", On.SERVERS],
    BOOLEAN,
    "Whether the platform assigns the user IDs of the pods, which then have this annotation too.",
)
SKIP_RULES = setting(
    "skip-rules",
    ["ElasticsearchCluster"],
    ValueType.TEXT,
    "Names the rules, separated by commas, that do not block a restart or an upgrade.",
)

# Certificates and credentials
ROTATE_CA = setting("rotate-authority", [On.CLUSTERS], ValueType.TEXT, "Each new value rotates the CA.")
REMOVE_PREVIOUS_CA = setting(
    "drop-former-authority",
    [On.CLUSTERS],
    ValueType.TEXT,
    "The value of `rotate-authority`, or a new one after the rotation, removes the previous CA.",
)
RENEWED_CA_LOADED = setting(
    "renewed-ca-loaded",
    ["ElasticsearchCluster"],
    BOOLEAN,
    "Confirms that every client has the renewed certificate of ECK's CA.",
)
ROTATE_CREDENTIALS = setting(
    "rotate-credentials",
    [On.USERS],
    ValueType.TEXT,
    "Each new value replaces the credentials and revokes the previous ones.",
)
ALLOW_FULL_ACCESS = setting(
    "allow-full-access",
    ["EtcdCluster"],
    BOOLEAN,
    "Allows disabling authentication although EtcdUsers have certificates.",
)
ACCEPT_RISKS = setting(
    "accept-risks",
    [On.CLUSTERS, On.SERVERS, "PrometheusSnapshot"],
    ValueType.TEXT,
    "Accepts these risks, separated by commas: `OpenService`, `PlaintextPassword`, `SharedIssuer`, `MixedTokens`, "
    "`AbandonedVolumes`, `HistoryExpires`, `VolumesInOtherZone`, `NoRecoveryKey`, `CopyMissesSnapshots`, "
    "`BucketExpiresObjects`, `BreakingChanges`, `MonitoringLost`.",
)
KEEP_V2_DEFAULTS = setting(
    "keep-v2-defaults",
    ["Prometheus", "PrometheusAgent"],
    BOOLEAN,
    "Whether Prometheus 3 scrapes and writes as Prometheus 2 did. An upgrade from 2.x sets it unless you have.",
)

# Backups and recovery
RESTORE_FROM = setting(
    "restore-from",
    ["Prometheus"],
    ValueType.RESTORE_FROM,
    "What a [new server starts from](../disaster-recovery.md), such as `optional` or `{empty: Once}`.",
    fields=("restoreFrom",),
)
RETIRED = setting(
    "retired",
    [On.CLUSTERS, "Prometheus"],
    ValueType.RETIREMENT,
    "[Retires](../retirement.md) the cluster, such as `{time: 2026-01-31T12:00:00Z, expireAfter: 90d}`.",
)
SNAPSHOTS = setting(
    "snapshots",
    ["Prometheus"],
    ValueType.TEXT,
    "Changes settings of the schedules of the server's class, such as `[{name: hourly, retention: {maxAge: 90d}}]`.",
    fields=("snapshots",),
)
RECOVERY_OBJECTIVES = setting(
    "recovery-objectives",
    ["Prometheus"],
    ValueType.OBJECTIVES,
    "What the backups must achieve, such as `{maxDataLoss: 7h, maxProofAge: 8d}`.",
    fields=("recoveryObjectives",),
)
COPY_OF = setting(
    "copy-of",
    [On.CLUSTERS, "Prometheus"],
    ValueType.TEXT,
    "Marks a [copy](../copies.md) of the named cluster, and what is made for it. Remove it to make a replacement.",
)
TRUSTED_CONTAINERS = setting(
    "trusted-containers",
    [On.CLUSTERS, "Prometheus"],
    ValueType.TEXT,
    "Names the containers, separated by commas, that keep their ServiceAccount and Secrets in rehearsals and drills.",
)
SHARE_BACKUPS_WITH = setting(
    "share-backups-with",
    [On.CLUSTERS, "Prometheus"],
    ValueType.NAMESPACES,
    "Lets the clusters of these namespaces read the backups, to [clone it or take its place](../lifecycle.md).",
)
SKIP_INITIAL_RESTORE = removed("skip-initial-restore", [On.CLUSTERS, "Prometheus"], "`restoreFrom.empty`")
IGNORE_EARLIER_BACKUPS = setting(
    "ignore-earlier-backups",
    [On.CLUSTERS, "Prometheus"],
    BOOLEAN,
    "Accepts that a running cluster lacks the data of earlier backups.",
)
HELM_RELEASE_REMOVED = setting(
    "helm-release-removed",
    ["ElasticsearchCluster"],
    BOOLEAN,
    "Confirms after a takeover that a chart without a release record has been removed.",
)
RECOVER_BRANCH = removed("recover-branch", [On.CLUSTERS, "Prometheus"], "`restoreFrom.branch`")
RELEASE_BACKUPS_UNTIL = setting(
    "release-backups-until",
    [On.CLUSTERS, "Prometheus", "PrometheusSnapshot"],
    ValueType.DATE,
    "Lets backups up to this time expire, even if no newer one has their data.",
)
IGNORE_PROMOTION = setting(
    "ignore-promotion",
    [On.CLUSTERS, "Prometheus"],
    ValueType.DATE,
    "Keeps using a running cluster although its standby was promoted at this time.",
)
PROMOTE_AT_REVISION = setting(
    "promote-at-revision",
    ["EtcdCluster"],
    ValueType.NUMBER,
    "Promotes a standby at this revision, without the later writes.",
)
SKIP_SAFETY_SNAPSHOT = setting(
    "skip-safety-snapshot", ["EtcdRestore"], BOOLEAN, "Restores in place without taking a snapshot first."
)
RUN = setting("run", [On.SNAPSHOTS, On.RESTORES], ValueType.TEXT, "A new value makes the same manifest a new run.")

# Kubernetes nodes
TOPOLOGY = declare(
    MetadataKey(
        "topology.triad.dev/*",
        ValueType.TEXT,
        "A label of any name that Elasticsearch nodes may take as an attribute.",
        on=("Node",),
        is_label=True,
    )
)
