- title: Condition types of all operators
  column: Type
  entries:
    Ready: Whether the spec is in effect and the cluster is healthy, a snapshot or restore has succeeded, or a schedule is
      in effect. It takes its reason from another condition. The `monitoring.coreos.com` kinds do not have it.
    Reconciling: Set to `True` from the creation or an edit of a resource until it is `Ready`.
    Stalled: Set to `True` when a resource cannot become `Ready` without manual action. Flux and Helm report it as failed.
    Accepted: Whether the spec is valid, and the API server admits its objects and pods. While the spec is invalid, an
      existing cluster is still reconciled with the last accepted spec, if there is one.
    ClassApplied: Which revision of its [class](../classes.md) a cluster has been reconciled with. It is `False` while the
      cluster cannot follow the class, and keeps what it has.
    WithinClassLimits: Set to `False` when a running cluster breaks a limit of its class.
    BackupAccessGranted: Whether the cluster has current [credentials and keys](../class-backups.md) for the destination of
      its class. While it is `False`, the message says how long backups still work.
    ClassRecorded: On the `monitoring.coreos.com` kinds, holds what the resource has taken from its class.
    RolledOut: Whether the current revision of a class has passed all [waves](../class-rollouts.md). It is `Unknown`
      meanwhile, and `False` while a failed cluster halts the rollout.
    Synced: Whether every item of an ElasticsearchConfig matches the cluster, or a user can log in with its Secret.
    ReconcileFailed: Set to `True` while a step fails or a pod cannot be created. The message has the object, the error
      and the remedy. See [Quotas and admission policies](../policies.md).
    RecordsIncomplete: Set to `True` while the operator may not write an annotation or another record that the
      application runs without.
    Available: Whether the application serves requests. That means a quorum for etcd, green or yellow health for
      Elasticsearch, and that all desired pods are available for Prometheus, Alertmanager and ThanosRuler.
    Progressing: For etcd and Elasticsearch, `True` while the operator makes a change or waits for one. The reason says
      which.
    Degraded: For etcd and Elasticsearch, `True` when there is a fault, even if the cluster is still available.
    AtRisk: Set to `True` when a PVC is being deleted. etcd also reports risky configurations here.
    PodsTerminate: Set to `False` while a member or a Job waits for a pod that is stuck on a [failed node](../jobs.md#when-a-node-fails).
    RetentionApplied: Set to `False` while a pod still deletes backups or samples under a previous retention.
    FieldsNotActedOn: Set to `True` when the spec has fields that have no effect. The message lists them.
    ValuesPlausible: Set to `False` when the spec has an [implausible value](../cli/input.md#implausible-values).
    SnapshotsSucceed: Whether the scheduled snapshots work. Only resources with a schedule have it.
    CopiesSucceed: Whether the [scheduled copies](../cli/verify-copy-download.md#copy-on-a-schedule) work. Only resources
      with a copy have it.
    DrillFailed: Set to `True` when the last restore drill of any schedule or shard failed. Only resources with a drill
      have it.
    ObjectivesMet: Whether the backups meet the [recovery objectives](../recoverability.md). Only a cluster that states
      any has it.
    NetworkIsolated: What the [NetworkPolicy of a drill or a restored copy](../network-policies.md#copies-and-drills) leaves
      open. It is `Unknown` while the policy exists, and `False` if the operator cannot create it.
    EarlierBackupsIgnored: Set to `True` when a running cluster lacks the data of an earlier one. It is `Unknown` until the
      destinations of its schedules have been read, and while a new cluster waits for your choice.
    RestoreFromPending: Set to `True` while a loss would carry out `restoreFrom` or wait for a `branch`, and not recover the cluster's backups.
    Refreshed: Whether a clone with `restoreFrom.schedule` gets the data of its source on time. It is `Unknown` during a refresh.
    Retired: Set to `True` while a cluster is [retired](../retirement.md), or its namespace is, so that a recovery after a loss would not get its backups.
    RetirementsRecorded: Whether the storage has the [retirements](../retirement.md) that a class lists.
    MaintenancePending: Set to `True` while work waits for a [maintenance window](../maintenance-windows.md). The message
      lists it, and says when the window opens. Only resources with windows have it. It is also the reason of `Ready`
      meanwhile. | To start the work now, run `triad maintain {cluster}`.
    UpgradeRehearsed: Whether the requested upgrade has passed its [rehearsal](../rehearsal.md). Only a cluster with
      `rehearsal.beforeUpgrade` has it, until the upgrade begins.
    RehearsalConfigured: Set to `False` when a rehearsal annotation of a Prometheus is invalid.
    ResizedInPlace: Whether the pods got new CPU or memory [without a restart](../resize.md). It is set from such an edit
      until the pods are recreated.
    Hibernated: Set to `True` while all pods are stopped by [hibernation](../hibernation.md), and to `False` on the way
      there or back. | To start the pods, run `triad resume {cluster}`.
    OperationsInProgress: Set to `True` on the `monitoring.coreos.com` kinds while an [operation](../operations.md) runs or
      waits. The message lists them. The reason is the [type](operations.md#types) of a running one, or `Waiting`.
    Balanced: Set to `False` when losing one node would be an outage, although another node could take a pod. See
      [Rebalancing](../rebalancing.md).
    VolumesAsAsked: Set to `False` when a volume cannot be expanded or moved as requested.
    StorageClassExists: Set to `False` while a member has no volume, and the StorageClass in the spec does not exist.
    VolumesHaveRoom: Set to `False` when a nearly full volume cannot [grow](../volume-growth.md) any further.
    MaxSizeInEffect: Set to `False` when the maximum size of the volumes is less than their size.
    VolumesReachable: Set to `False` while the local volume of a member is on a node that has been down for five minutes,
      or was deleted.
    AnnotationsValid: Set to `False` when a [label or annotation](annotations.md) is unknown, misplaced or invalid.
    Isolated: Set to `True` while the cluster is a [copy](../copies.md). Other clusters do not have it.
    Standby: Set to `True` while all members of a [standby cluster](../etcd/standby.md) are current. Only standbys have it.
    Succeeded: The result of a snapshot or restore resource. It is `Unknown` until the run has ended.
- title: Reasons of all operators
  entries:
    Settled: The cluster matches the spec.
    Paused: Reconciliation is paused by `spec.paused`. | To continue, run `triad resume {cluster}`.
    Copy: The cluster is an isolated [copy](../copies.md) of another one.
    Scheduled: The snapshot schedule is in effect.
    PodsNotReady: The spec is applied, but some pods are not ready yet. | If it lasts, check their events and logs.
    ServiceClosed: The members have started, but the operator has yet to record that, or to revoke outdated access. | If
      this lasts, follow the message, unset `spec.paused`, or correct a rejected spec.
    Valid: The spec is accepted.
    InvalidSpec: A field has an invalid value, or the API server rejects the StatefulSet that results from the spec. |
      Correct the field that the message names.
    OpenService: A new cluster would admit anonymous clients through a `LoadBalancer` or `NodePort` Service. | Turn TLS
      on, or add the reason to the annotation `triad.dev/accept-risks`.
    ImplausibleValue: A value is valid, but probably not what was meant, such as `512m` of memory. | Use the value that
      the message suggests.
    NameTaken: An object that this resource needs belongs to another resource or was created by another tool. | Delete
      that object or its owner, or use another name.
    PreexistingObject: The operator manages an object that someone else created, and never deletes it (event). | Move
      your own content to an object with another name.
    NameTooLong: The name is too long for the labels or object names that are derived from it. | Recreate the resource
      with a shorter name.
    NameNotUsable: The name is not valid as part of a Service or pod name. | Recreate the resource with lower-case
      letters, digits and `-`, starting with a letter.
    SecretMissing: A Secret or key that the spec refers to does not exist. | Create it in the namespace of the resource.
    ConfigMapMissing: An edit mounts a ConfigMap or key that does not exist. | Create it in the namespace of the resource.
    StorageShrinks: The requested volume size is smaller than the current one, and these volumes cannot be
      [moved](../volume-moves.md). | Restore the previous size, or follow the message.
    Rehearsing: The upgrade waits for its rehearsal. The cluster keeps its version and settings.
    RehearsalPassed: The upgrade has passed its rehearsal, and starts when it is its turn.
    RehearsalFailed: The rehearsal of the upgrade failed, so the cluster keeps its version and settings. | Correct or
      revert the edit. To retry it unchanged, delete the rehearsal.
    RehearsalUnavailable: The operator cannot create the rehearsal, so the upgrade waits. | Follow the message, revert
      the edit, or turn off `rehearsal.beforeUpgrade`.
    InvalidRehearsalSettings: A rehearsal annotation is invalid, so upgrades wait. | Correct the annotation that the
      message names.
    UpgradeNotRehearsed: A recreated resource could upgrade existing data without a rehearsal, so no pod is started. |
      Start it with the previous version, or turn off `rehearsal.beforeUpgrade`.
    CreateRehearsal: The step that creates the rehearsal of an upgrade.
    DeleteRehearsal: The step that deletes an automatic rehearsal that is no longer needed.
    RecordRelease: The step that records on a PVC which version uses it.
    AnnotateClaim: The step that records on a PVC where its data came from.
    GrowClaim: The step that expands a PVC.
    ModifyClaim: The step that sets the VolumeAttributesClass of a PVC.
    ModifyingVolumes: PVCs are being changed to another VolumeAttributesClass.
    VolumesNotModified: The VolumeAttributesClass does not exist, or the storage driver rejects it. | Create it, or
      correct `volumeAttributesClassName`.
    GrowingVolumes: PVCs are being expanded.
    VolumesDoNotGrow: The storage driver reports that an expansion failed. | Check the events of the PVC.
    StorageClassMissing: The StorageClass in the spec does not exist, so no volume is created or moved. | Create it, or
      correct `storageClassName`. A class of [static PersistentVolumes](../volume-moves.md#if-the-storageclass-does-not-exist) needs no object.
    VolumesCannotGrow: The StorageClass does not allow volume expansion. | Set its `allowVolumeExpansion` if the driver
      supports it, or restore the previous size.
    PVCTerminating: A PVC is being deleted, and its data can be lost as soon as its pod stops. | Do not delete the pod.
      [Rescue the volume](../emergencies/pvc-terminating.md) at once.
    VolumeNodeLost: A pod can run only on the node that has its local volume, and that node is down or deleted. | Bring
      the machine back. Only if it is gone for good, run the commands in the message, which give up that volume.
      See the emergency pages for [etcd](../emergencies/etcd-quorum.md), [Elasticsearch](../emergencies/elasticsearch-red.md) and
      [Prometheus](../emergencies/prometheus-data.md).
    RetentionRaised: An object was changed, or a snapshot Job stopped, to keep
      [what the spec retains](../data-safety.md#edits-that-protect-data).
    RetentionPending: The pod of a continuous backup or of a retained Prometheus shard uses the previous retention until
      it is replaced. | Follow the message.
    NotObserved: The operator could not check this condition, so it is `Unknown`. | Read the message and the
      `Accepted` condition.
    AwaitingImport: The resource was imported, and the operator waits a limited time for its PVCs, Secrets and
      ConfigMaps to be imported too. | To continue without them, remove the annotation that the message names.
    Applied: Objects were created or updated. As the reason of `Reconciled`, the configuration is applied.
    Deleted: The operator deleted an object.
    ManagedByOtherInstallation: Two installations of the operator watch this resource, and the one that reports this does
      not act on it (event). | Uninstall one of them, or make them watch different namespaces.
    InstallationChanged: The installation that managed the resource stopped responding, and another one took over (event).
    Invalid: The API server, or an admission policy, rejected an object as invalid. | Follow the remedy in the message.
      The operator retries.
    Forbidden: RBAC, a quota or an admission policy denied a request. | Follow the remedy in the message. The operator
      retries.
    FailedCreate: A StatefulSet, Deployment, Job or CronJob cannot create its pod, PVC or Job, or the new pods of a
      rollout would be rejected. | Follow the remedy in the message, and see [Quotas and admission policies](../policies.md).
    PodNotChecked: A rollout restarts pods without a dry run of their replacements (event). | Allow the operator's
      ServiceAccount to create pods.
    PodStranded: The pod of a member stays in Terminating, because its node does not respond. | Bring the node back, or apply the
      out-of-service taint from the message once it is powered off.
    JobStranded: The pod of a Job stays in Terminating, because its node does not respond. As an event, the Job was deleted so that
      another can run. | If a condition reports it, bring the node back, or apply the out-of-service taint from the message once it is
      powered off.
    RequestFailed: The API server or an admission webhook answers with an error. | Check the one that the message names.
      The operator retries.
    StepFailed: A step keeps failing, or its precondition stays unmet. | Check the pods and their logs.
    ResponseTooLarge: A pod sends more than the operator reads. | See [Response sizes](../limits.md#response-sizes).
    ReconcileError: Reconciliation keeps failing before or after its steps. | Read the operator's log.
- title: Classes
  text: A cluster that waits for its [class](../classes.md) has these reasons in `Accepted`, and one that runs has them in
    `ClassApplied`.
  entries:
    AwaitingClass: The defaults of the class are not recorded yet, or a default class is expected. | If it lasts, check
      that the operator runs, and that the CRD has a status subresource.
    ClassNotFound: The class does not exist. | Create it, or name another one.
    ClassInvalid: The class is invalid. | Ask its owner to correct what the message names.
    ClassUnreadable: The operator may not read classes, or the namespace whose labels a class selects. | Apply the CRDs
      and the cluster-wide RBAC rules of this release.
    NamespaceNotSelected: The `namespaceSelector` of the class does not select the cluster's namespace. | Name another
      class, or ask its owner to select the namespace.
    DefaultClassMissed: The cluster has no backups, because it started without the default class. | Name that class, or set
      the class to an empty string.
    ClassLimitExceeded: The spec breaks a limit of its class. | Change the field that the message names.
    RunsOutsideLimits: The spec is within the limits of its class, but the running pods or their PVCs are not. | Follow the
      message.
    DestinationDiffers: The class has other destinations than the cluster, so a recovery in a new Kubernetes cluster
      would miss its backups. | Let the rollout finish, and stop skipping or pausing the cluster.
    RevisionCurrent: The cluster has the current revision of its class.
    RevisionPending: The class has a revision that has not reached the cluster yet.
    SpecNotAccepted: The spec with the recorded revision is rejected. | Correct what `Accepted` names, in the cluster or in
      the class.
    Recorded: The reason of `ClassRecorded`.
- title: Routine operations
  entries:
    OperationWaits: An edit, a snapshot or a restore waits for the operation that the message names. | If it lasts, see
      [An operation keeps waiting](../operations.md#an-operation-keeps-waiting).
    ScheduleSuspended: A snapshot CronJob stays suspended, because the cluster is paused or retention could delete the snapshot
      of a restore. | Unset `spec.paused`, or let the restore finish.
    ResizingInPlace: Pods are being resized in place, and the kubelet does not report their new resources yet.
    Resized: Pods were resized in place. The message says what stays as it was until their next restart.
    RestartRequired: New resources need a rolling restart, for the reason in the message.
    MemoryInUse: A pod uses too much memory for its new limit, so the edit is rejected or its restart waits. | Raise the
      limit to at least the value in the message.
    ResourcesNotAdmitted: A ResourceQuota or LimitRange would not admit a pod with the new resources, so the edit is
      rejected or its restart waits. | Change the resources, or the policy that the message names.
    RequestResize: The step that asks the kubelet to resize a pod.
    WithdrawResize: The step that takes back a resize that has failed or is no longer desired.
    FinishResize: The step that marks a resized pod as up to date.
    RecordMemoryUse: The step that records on a pod how much memory it uses, if that blocks a lower limit.
    NothingPending: No work waits for the next maintenance window.
    WindowOpen: A maintenance window is open.
    Hibernating: The pods are being stopped, or hibernation waits for an operation to finish. | If it lasts, read the
      message.
    HibernationRefused: The pods have no PVCs, so stopping them would delete the data. | Run `triad resume {cluster}`.
    VolumesMissing: The PVC of a member was deleted while the cluster is hibernated. | Recreate the PVC if its volume was
      retained. Otherwise resume the cluster, and restore a backup unless the other members have the data.
    Resuming: The certificates are renewed before the pods of a hibernated cluster start.
    ClusterHibernated: The snapshot or restore waits, because its cluster is hibernated. | Run `triad resume {cluster}`.
    MaxSizeReached: A nearly full volume has its maximum size, or its StorageClass does not allow expansion. | Raise the
      maximum, delete data, or move to another class.
    MaxSizeBelowSize: The maximum size of the volumes is less than their size, so they do not [grow](../volume-growth.md). |
      Raise the maximum, or remove it.
    MovingVolumes: The data is being moved to volumes of another StorageClass or a smaller size.
    DataDoesNotFit: The data needs more than the new volume size, so it is not moved. | Raise the size, delete data, or
      revert the edit.
    NodeCrowded: One node runs so many of the pods that losing it is an outage. | Follow the message.
    Rebalancing: A pod is restarted so that it can leave a crowded node.
    InvalidAnnotation: A label or annotation is unknown, misplaced or invalid. If it requests a restore, a new cluster is
      not created. | Correct the key that the message names.
- title: Earlier backups
  text: These reasons appear on `EarlierBackupsIgnored`. See [Recover a lost cluster](../disaster-recovery.md).
  entries:
    SearchingBackups: A Job is listing the destinations of the schedules. A new cluster and its restores wait for it.
    BackupSearchFailed: A destination cannot be read, so earlier backups may exist, and a new cluster does not start. | Fix
      the cause that the message names. The operator retries.
    NoCompleteSnapshot: The destination has snapshots, but none is complete. | Restore one by name, or delete them.
    NoEarlierBackups: Every destination was read, and none had a backup. The cluster started empty.
    BackupSelected: The cluster starts from the backup or the source that the message names.
    BackupsDiverged: It is not clear which backups are the right ones, for example because two clusters wrote at the same
      time. | Set `restoreFrom` as the message says.
    BackupsLeftOut: The destinations also have backups of data that this cluster did not get. | Restore them into another cluster, or
      set the annotation `triad.dev/ignore-earlier-backups=true`.
    NotStartedEmpty: The cluster was restored or imported, or it started on existing volumes.
    EarlierBackupsExist: The schedules point to the backups of an earlier cluster. A new cluster waits, and one that has
      started keeps running without that data. | Restore the backups or go on without them, as the message describes.
      See [Recover a lost cluster](../disaster-recovery.md).
    EarlierBackupsDismissed: An annotation confirms that the cluster should be empty.
    StartedEmpty: The cluster started empty, because `restoreFrom.empty` asked for that or its namesake was retired.
    AsScheduled: The clone is up to date with its schedule. The message says when it is next refreshed.
    Refreshing: The clone is getting the data in the newest backup of its source.
    RefreshFailed: The clone cannot get the data of its source. | Correct the cause in the message.
      The operator retries by itself.
    RequestNotUsed: A running cluster got a source, a predecessor or an empty start in `restoreFrom`, which a loss would
      carry out instead of a recovery. A schedule does not refresh such a cluster. | Delete the cluster and its PVCs if you want that. Otherwise set `restoreFrom.optional` instead.
- title: Retirement
  text: These reasons appear on `Retired` and `RetirementsRecorded`. See [Retire a cluster or a team](../retirement.md).
  entries:
    RetirementPending: The retirement or its withdrawal is not stored yet. | Keep the cluster until it is, and fix any
      problem in the message.
    RetirementRecorded: The retirement is stored. | Delete the cluster, or remove the declaration to take it back.
    RetiredByClass: A class has retired the cluster or its namespace. | Delete it, or ask the owner of the class to remove
      the entry.
    RetirementWithdrawn: The cluster has taken its retirement back.
    RetirementIgnored: The cluster was created after the time of its retirement, which therefore does not apply to it.
    RetirementUnclear: The folder of a retired namespace has clusters from before and after the time of the retirement. | Ask
      the owner of the class to set a later time, or to remove the entry.
    NamespaceRetired: An earlier namespace with this name was retired, and the provided credentials would reach its backups. |
      Use another name, or ask the owner of the class to [free this one](../retirement.md#reuse-the-name-of-a-namespace).
- title: Recovery objectives
  text: These reasons appear on `ObjectivesMet`. `triad report` shows the figures.
  entries:
    Met: All recovery objectives are met.
    DataLossTooHigh: A loss of the cluster would cost more writes than `maxDataLoss` allows. | Fix the backup that fails,
      or take snapshots more often. `triad report {cluster}` says which.
    RestoreTooSlow: The last drill or rehearsal took longer than `maxRestoreTime`. | Give the Jobs more resources or
      faster storage, or raise the objective.
    RestoreNotProven: The last drill has failed, or no restore has succeeded within `maxProofAge`. | Fix the drill, or
      add one to a schedule. A rehearsal counts too.
    NotVerified: The statuses do not show whether a recovery objective is met, or a recovery from the current manifests
      may fail. | The message says what is missing.
- title: Snapshots and restores
  text: >-
    These reasons appear on `Succeeded`, `SnapshotsSucceed` and `DrillFailed`, and in events. A one-time snapshot or a
    restore in the phase `Failed` is not retried, so create a new one after you have fixed the cause.
  entries:
    Pending: The restore or rehearsal has not started. The message says what it waits for.
    Starting: The snapshot Job is being created.
    Running: The snapshot Job is running.
    Restoring: The snapshot is being restored.
    NoneYet: No snapshot, copy or drill has finished yet.
    Verified: The snapshot was stored and verified.
    Restored: The restore or drill succeeded.
    SnapshotTaken: A snapshot was stored (event).
    SnapshotFailed: A scheduled snapshot failed (event), or Elasticsearch reports the snapshot as failed. | The message
      gives the cause.
    RetentionFailed: A snapshot was stored, but expired ones could not be deleted. | Check that the credentials may
      list and delete objects.
    BucketExpiresObjects: A lifecycle rule of the bucket deletes objects that newer backups need. | Exclude the backups from
      [the rule](../s3.md#lifecycle-rules), or add the reason to the annotation `triad.dev/accept-risks`.
    ObjectArchived: A lifecycle rule has moved an object to an offline tier. On a True `SnapshotsSucceed`, the snapshot was stored. | Rehydrate
      the object that the message names, or delete its backup.
    ObjectLocked: Object Lock or an immutability policy protects an object. On a True `SnapshotsSucceed`, the snapshot was stored and retention
      kept expired ones. | See [Object Lock](../s3.md#use-versioning-and-object-lock).
    CoverageShrank: The newest snapshot lacks data that an earlier one has, and retention keeps that one. | Restore the data, or set the
      annotation in the message. For a Prometheus, see [Prometheus has lost its data](../emergencies/prometheus-data.md).
    Failed: The run failed without a more specific reason. | Read the logs of the Job.
    SecretIncomplete: The Secret of the destination has no usable keys. | Add what the message names.
    InvalidSchedule: The schedule of a snapshot or drill, or its time zone, is not valid, or it is never due. | Use a value such as `0 3 * *
      *` or `@daily`.
    DoesNotStart: The pod of the Job cannot start. | Describe the Job and its pod, and check the ServiceAccount, image,
      volumes and scheduling.
    ClusterMissing: The cluster that the snapshot names does not exist. | Correct `spec.clusterName`, or create the
      cluster.
    ClusterInvalid: The spec of the cluster that the snapshot names cannot be read. | Check the conditions of that
      cluster.
    NoDestination: Neither the snapshot nor a schedule of its cluster has a destination. | Set `spec.destination`.
    SnapshotMissing: No usable snapshot matches the source of the restore. | Check the bucket, prefix, key and time
      limit.
    AlreadyRestored: The same restore has already run. It is blocked because it would overwrite newer data. |
      Delete it, or set the annotation `triad.dev/run` to a new value to run it again.
    Imported: The restore came from a backup tool and may have run before, so it is blocked. | Delete it, or set
      the annotation `triad.dev/run` to a new value to run it.
    BucketMissing: The bucket or container does not exist. | Create it. The operators never create one.
    AccessDenied: The object store rejects the keys or the role. | Check the Secret of the destination, the
      [permissions](../s3.md#grant-permissions) and the bucket policy.
    CredentialsMissing: The Job has no complete credentials, or cannot read its token. | Check the Secret or the
      ServiceAccount of the destination.
    CredentialsConflict: The destination has both `webIdentity` and static keys. | Remove one of them.
    IdentityRejected: The cloud's token service does not accept the token of the pod. | Check that the role or identity
      trusts the ServiceAccount of the pod, and the audience.
    TokenExpired: The ServiceAccount token of the pod has expired. | If it recurs, check the clock and the kubelet of
      the node.
    EncryptionFailed: The KMS key cannot be used, or the object store ignores the request to encrypt. | Check the key
      and its policy, or remove `encryption`.
    EncryptionKeyMissing: The Secret in `clientEncryption` has no key to encrypt with, or none that decrypts a backup. |
      Add [the key](../encryption.md).
    EncryptionKeyInvalid: The Secret in `clientEncryption` has a malformed key. | Use the output of `age-keygen`.
    VolumeMissing: The PVC of the destination does not exist or is being deleted. | Create it.
    VolumeNotRetained: The backups on the PVC of the destination would be deleted with it or its namespace. | Run one of the
      commands in the message.
    VolumeNotChecked: The reclaim policy of the destination's PersistentVolume cannot be read. | Make sure that it is `Retain`, and
      annotate the PVC as the message says.
    VolumeHoldsData: The PVC of the destination is a data volume of the cluster, so the backups would be lost with that data. |
      Use another PVC, or a bucket.
    NoRecoveryKey: Only the key in the Secret in `clientEncryption` decrypts the backups. | Add a
      [recovery key](../encryption.md#keep-a-key-outside-the-cluster), or add the reason to the annotation `triad.dev/accept-risks`.
    RunsMissed: A schedule has stored no snapshot in time, although none of its Jobs has failed. | Check the Job that the message
      names, or else the events of the CronJob.
    VolumeNotShared: Several pods need the PVC of the destination at once, but it is not `ReadWriteMany`. | See
      [volumes](../backup-volumes.md).
    InvalidCopy: A scheduled copy cannot work as specified. An existing CronJob keeps its earlier settings. | Change the
      field that the message names.
    CopySuspended: A scheduled copy is suspended together with the snapshots, for example by hibernation. | If it lasts,
      resume or unpause the cluster.
    CopyMissesSnapshots: Retention deletes some snapshots before their copy is due. | Copy more often, keep the snapshots
      longer, or add the reason to the annotation `triad.dev/accept-risks`.
    BackupCopyFailed: A scheduled copy failed (event). | The message gives the cause.
    CopyIncomplete: A backup is damaged or could not be decrypted, and was not copied. The others were. | Run `triad backups
      verify {cluster}` on both sides, and delete what is damaged.
    ChecksSkipped: A scheduled copy succeeded, but a backup is archived or partial. | The message names it.
    CopyDiffers: An object of a copy differs from its original. | Verify both, and delete the damaged one.
    DownloadInterrupted: The `triad` command did not receive the whole file. | Run it again.
    BackupsChanged: The destination changed after `triad backups prune` had read it, so nothing was deleted. | Run it again.
    VirtualHostUnusable: "`pathStyle: false` is set with an IP address, or with HTTPS and dots in the bucket name. | Set
      `pathStyle: true`, or remove the field."
    EndpointUnreachable: The object store, STS or the Pod Identity agent does not respond. | Check the endpoint, DNS,
      network policies and the CA.
    StorageFull: The object store or backup PVC is full, or its quota is exceeded. | Free space, or keep fewer snapshots.
    SnapshotEmpty: The snapshot has no data, so it replaces no earlier one. | Check that the cluster has its data, and
      for Elasticsearch that the schedule's `indices` match it.
    StorageError: The object store returned another error. | Read the message.
    ObjectMissing: An object that the run needs is not in the bucket. | Check the key, or choose another snapshot.
    PrefixTaken: The prefix or key holds snapshots of another cluster, or its owner record is unreadable. | Use another
      prefix, or delete the owner record that the message names.
    WrongCluster: A snapshot Job reached a cluster that has replaced the one that it was created for. | Take another
      snapshot.
    ChecksumMismatch: The size or checksum of the snapshot differs from the recorded one. | Take a new snapshot, or
      restore another one.
    VolumeTooSmall: The volume has too little free space for the snapshot. | Increase the volume size.
    VolumeError: The Job cannot read or write its volume. | Check the volume, and the user and `fsGroup` of the pod.
    Interrupted: The pod of the Job was terminated before it finished.
    ResultLost: The Job failed and left no result. | Read the logs and events of the Job.
    ResultTooLarge: The result did not fit into the termination message of the pod. | Read the logs of the Job.
    Unexpected: The Job failed with an unhandled error. | Report a bug, with the logs of the Job.
- title: Rehearsals
  text: The reasons of the `Succeeded` condition of a [rehearsal](../rehearsal.md). Until it ends, that is its phase.
  entries:
    Applying: The edit is being rolled out on the copy.
    CleaningUp: The result is known, and the copy is being removed.
    Rehearsed: The copy runs the edit with its data. `status.unchecked` lists what that does not prove.
    EditRefused: The copy did not accept the edit. | Correct the field that the message names.
    EditFailed: The copy crashed or stalled after the edit. | Correct the edit. The message has the server's output.
    DataChanged: The copy's data differs after the edit. | Do not apply the edit until you know the cause.
    CheckFailed: The Job of `spec.check` failed. | Read its output in the message.
    CheckNotStarted: The Job of `spec.check` could not run. | Correct `spec.check`.
    NoBackup: The cluster has no backup to restore. | Take a snapshot, and rehearse again.
    NothingToRehearse: The edit changes only fields that the copy does not have. | Preview it with `triad plan {namespace}`.
    CopyNotIsolated: A Service or PodDisruptionBudget would select the copy's pods, or the operator may not create their
      NetworkPolicy. | Narrow the selector, or apply the RBAC rules of this release.
    EnforcementNotVerified: The NetworkPolicy of a drill or a restored copy exists. Kubernetes does not report whether
      the network plugin enforces it.
    NetworkPolicyDenied: The operator may not manage the NetworkPolicy of a drill or a restored copy. | Apply the RBAC
      rules of this release, or correct the quota or admission policy that the message names.
    QuotaExceeded: A ResourceQuota does not admit the copy. | Raise the quota, or lower `spec.members`.
    Unschedulable: A pod could not be scheduled for 10 minutes. | Add capacity, or lower `spec.members`.
    OriginalNeedsCapacity: The original ran short of quota or nodes, so the copy was removed. | Add capacity, or lower
      `spec.members`.
    ImagePullFailed: An image could not be pulled. | Check the version, the image and the pull Secrets.
    DeadlineExceeded: The rehearsal did not finish in time. | Fix what it waited for, or raise `spec.deadlineSeconds`.
    RehearsalInterrupted: Something else deleted or edited the copy. | Create another rehearsal.
    CreateCopy: The step that creates the copy.
    PrepareCopy: The step that gives the copy the settings that a restore omits.
    EditCopy: The step that applies the edit to the copy.
- title: Certificates
  text: The etcd and Elasticsearch operators report these reasons.
  entries:
    MakeAuthority: The operator creates the CA of the cluster (step).
    RotateAuthority: The operator creates a new CA. Both CAs are trusted during the rotation (step).
    PublishAuthority: The operator writes the CAs that clients must trust to a ConfigMap (step).
    ScheduleOverlap: The operator records how long the previous CA stays in use (step).
    CompleteRotation: The operator records that every pod trusts the new CA (step).
    ClientRestartRequired: A condition type. Clients that read `ca.crt` only at startup depend on a previous CA. | Restart
      them by the date in the message.
    AuthorityRotated: The CA was rotated, and the previous one still signs the server certificate. | Restart the clients
      by the date in the message. Then set the annotation `triad.dev/drop-former-authority` to a new value.
    AuthorityLost: The Secret of the CA was deleted, so the next server certificate comes from a new CA. | Restart the
      clients by the date in the message.
    ClientsCutOff: Clients that have not loaded the new CA cannot connect, or are about to lose access. | Restart them.
    DropAuthority: The operator removes the previous CA (step).
    Certify: The operator issues new keys and certificates (step).
    Trust: The operator updates the trusted CAs and keeps the certificates (step).
    RotatingAuthority: The CA rotation waits until every pod trusts the new CA and serves a new certificate.
    CertificateExpires: A certificate expires soon. | Renew it.
    CertificateUnusable: A certificate that you or cert-manager supplied cannot be used. | Replace it, or its issuer.
      The message says what is wrong.
    HandshakeFailed: The operator's TLS handshake with some pods fails. For etcd, this is also a condition type. | The
      message names the pods, the error and the remedy.
    SecretTaken: A Secret that the operator needs to manage already exists and belongs to something else. | Delete or
      rename that Secret.
- title: Users
  text: These belong to [EtcdUser and ElasticsearchUser](../users.md).
  entries:
    LoginVerified: The operator has logged in with the user's Secret.
    Provisioning: The Secret is being written, or the cluster has not applied the user yet. | If it lasts, check the
      status of the cluster.
    NamespaceNotAllowed: The cluster is in another namespace, and does not admit users from this one. | Ask its owner to
      add the namespace to `spec.auth.allowedNamespaces`.
    PermissionsNotAllowed: The user asks for more than the cluster allows for its namespace. | Narrow the field that the
      message names, or ask the cluster's owner to allow it.
    TooManyUsers: The cluster has as many user resources as it takes, in all or from this namespace. | Delete one.
    ClusterNotFound: The cluster of a user or rehearsal does not exist, or never had a valid spec. | Create it, or
      recreate the resource with the right `clusterName` and `clusterNamespace`.
    ClusterUnreadable: The namespace of the user's cluster cannot be read. | Let one installation of the operator watch
      both namespaces.
    ClusterStopped: The user's cluster is paused, hibernated or a standby, so the user cannot be applied or checked.
    ClusterUnreachable: The cluster does not respond. | Run `triad status {cluster}` for the cluster.
    RevocationPending: A user that was deleted or restricted still has its previous access, or an open watch. | Follow
      the message. It may ask you to resume the cluster, bring its pods back, correct its spec or restart it.
    UsersUnreadable: The operator cannot read the user resources of an allowed namespace, so their accounts stay as they
      are. | Let it watch that namespace, or remove the namespace from `spec.auth.allowedNamespaces`.
    WriteBinding: The step that writes a user's Secret.
- title: Access to the destination of a class
  text: These reasons appear on `BackupAccessGranted`, along with those of the storage. Only the owner of the
    [class](../class-backups.md) can fix them.
  entries:
    RequestingCredentials: The operator is requesting the first credentials.
    CredentialsIssued: The Secrets that the class grants are up to date.
    ClassSecretMissing: The operator's namespace lacks a Secret that the class names, or the Secret lacks its label. | Ask
      the owner of the class to create or label it.
    ClassSecretUnusable: A Secret that the class names has the wrong entries. | Ask the owner of the class to correct it.
    CredentialsNotConfined: The credentials would reach the backups of other namespaces, so they are withheld. | Ask the
      owner of the class to check the bucket policy, and that the server enforces the policy of the credentials.
    FolderTaken: The folder of the namespace belongs to another Kubernetes cluster, or may. | Ask the owner of the class to use
      another destination here, or to [hand the folders over](../class-backups.md#hand-the-folders-to-another-kubernetes-cluster).
    RootKeyRemoved: A key of this namespace could not be derived again if the namespace were lost. | Ask the owner of the
      class to [add the earlier root key](../class-backups.md#rotate-the-root-key) again.
- title: Class rollouts
  entries:
    UpdatingClusters: Some clusters are carrying out the current revision.
    Soaking: The updated clusters must stay healthy for the soak time before the rollout goes on.
    WaitingForWindow: The remaining clusters of the wave have closed maintenance windows. | Wait, open a window with
      `triad maintain`, or add the cluster to `spec.rollout.skip`.
    WaitingForClusters: A cluster is paused or hibernated, or waits for its rehearsal or its next window. | Resume it, or
      add it to `spec.rollout.skip`.
    RolloutHalted: A cluster has failed with the current revision, so no further one gets it. | Run `triad why` for that
      cluster. Then [revert or fix the class](../class-rollouts.md#when-a-rollout-halts).
    ProgressDeadlineExceeded: A cluster has neither finished the revision nor replaced a pod within
      `spec.rollout.progressDeadline`.
    AwaitingBackup: A cluster runs a revision that changes its backups, and none has succeeded with it yet.
    RolloutComplete: Every cluster of the class runs its current revision, or needs no change.
    SomeClustersBehind: The revision has passed all waves, but the listed clusters do not run it or are not healthy. | If
      one rejects a revert because it cannot be downgraded, set its current version in its own spec.
    WaveStarted: The event with which a wave begins.
    NamespacesUnreadable: A wave selects namespaces by label, and the operator may not read them. | Apply the RBAC rules
      of this release, or select the clusters by their own labels.
- title: Replicated applications
  text: These are the reasons of an operator that is [written with the SDK](../sdk/README.md).
  entries:
    Serving: The leader is healthy, or any member if there is no leader.
    NotServing: No healthy member is behind the Service. A snapshot waits for one that is being restarted.
    Healthy: All members are healthy.
    MembersUnhealthy: The members in the message are not healthy. | Check their pods.
    WaitingForMembers: The member in the message is not healthy yet. | If it lasts, check its pod.
    Creating: The cluster is being created.
    ScalingUp: Members are being added.
    ScalingDown: A member or its PVC is being removed.
    Restarting: The members restart one at a time. | If it lasts, fix the member that the message names.
    ReplacingPod: A pod whose PVC is gone is recreated.
    RestartWouldLoseData: The PVC of a member is being deleted, so the member is not restarted. | Take a snapshot.
    LeaderMustChange: The leader's volume would be deleted. | Make another member the leader.
    RestoreFailed: The restore Job failed. | Correct the cause, and delete the Job. To start without the data, set the
      annotation that the message names.
    VolumesLost: The resource has outlived all PVCs that had its data, so no snapshot is taken. | As the message says,
      confirm that the new PVCs have the data, or create the resource again with an optional restore.
    UnmanagedPVC: A PVC with the name of a member's PVC lacks the cluster's labels. | Delete it, or label it with the
      command in the message.
    AdoptState: The step that keeps the state ConfigMap for a recreated resource, or empties it if no PVC is left.
    RecordState: The step that stores a decision in the state ConfigMap.
- title: Findings of the triad command
  text: "[`triad status` and `triad why`](../cli/status.md) conclude these themselves. They are in no condition."
  entries:
    NeverReconciled: The resource has no status from a triad operator. | If it lasts, ask an administrator to check that
      the operator runs and watches this namespace and resource.
    EditNotReconciled: The operator has not finished processing the last edit, so the status describes an earlier spec.
      | If it lasts and no request was rejected, ask an administrator to check that the operator runs.
    OperatorDown: The operator that manages the resource has stopped renewing its Lease, or no longer watches the namespace.
      Pods and scheduled backups keep running, but nothing is repaired or reported. | Ask an administrator to run
      `triad doctor`.
    PodsContradictStatus: The status says that all is well, but some pods are not ready. | If it lasts, ask an
      administrator to check that the operator runs.
    OutOfMemoryLoop: A container that has restarted at least twice ran out of memory within the last 15 minutes. It may
      be ready between two crashes. | Give the container more memory in the spec's `resources`, or reduce its load.
    RanOutOfMemory: A container ran out of memory within the last day. | Give the container more memory in the spec's
      `resources`, or reduce its load.
    RepeatedCrashes: A container that has restarted at least three times failed within the last 15 minutes. | Read the
      log of its previous run with `kubectl {namespace} logs --previous`.
    UpdatingPods: A StatefulSet is replacing its pods.
    BeingDeleted: The resource was deleted, but finalizers keep it. | If it lasts, check the controllers of the finalizers
      and the objects that the resource owns.
- title: Command-line errors
  text: The `plan` and `why` commands print these reasons on standard error.
  entries:
    FileUnreadable: A file cannot be read. | Check the path and its permissions.
    FileInvalid: A file is not YAML, or contains a malformed object. | Give every object `apiVersion`, `kind` and
      `metadata.name`, and correct what the message names.
    NothingToPlan: The files contain no resource of this operator. | Use the operator that serves the kind.
    NotManaged: The resource belongs to another operator instance. | Pass the [flags](../prometheus/flags.md) of that
      instance.
    EnvironmentInvalid: An environment variable for the registry or the monitors' labels is invalid. | Correct the
      variable that the message names.
    NotFound: No resource matches. | Check the name and `--namespace`.
    Unreadable: The resources cannot be read from the API server. | Check the kubeconfig, connectivity and RBAC.
