- title: etcd condition types
  column: Type
  text: Each of these is present only while it is `True`, and has a reason of the same name.
  entries:
    QuorumLost: So many members have lost their data that the rest cannot form a quorum. | Restore a snapshot, or allow
      a rebuild from a survivor. See [etcd has lost its quorum](../emergencies/etcd-quorum.md).
    DataLost: The data of all members is gone. | [Restore a backup](../emergencies/etcd-quorum.md#restore-a-backup).
    SourceMatched: Set to `False` while the new members of a live import are not known to have all the source's settings.
    Superseded: Set to `True` when a [standby](../etcd/standby.md) of the cluster was promoted.
    PrimaryNotified: Set to `False` until a promoted standby has recorded the promotion in its former primary's backup.
- title: etcd rejected specs
  text: These are reasons of `Accepted=False`.
  entries:
    UnsupportedVersion: The operator does not support this etcd version. | Set `spec.version` to a supported 3.x
      release.
    ReservedLabel: The spec sets a pod label that the operator manages. | Remove the label.
    ReservedVariable: The spec sets an environment variable that the operator manages. | Remove the variable.
    AuthNotPossible: Authentication cannot be enabled with this version or TLS configuration. | See the message and
      [Authentication](../etcd/authentication.md).
    CertManagerMissing: The TLS mode is `CertManager`, but cert-manager is not installed. | Install cert-manager, or use
      the mode `Own`.
    VolumesWithTLS: Retained volumes belong to an earlier cluster with peer TLS, but the spec has none. | Set
      `spec.tls.mode` to its previous value, or delete the PVCs to start empty.
    RunByAnotherOperator: The cluster was created by coreos/etcd-operator and may still be running. | Migrate it with
      `spec.importFrom` or a snapshot. See [Legacy APIs](../etcd/legacy-apis.md).
    SelfHostedNotSupported: Self-hosted etcd is not supported. | Remove `spec.selfHosted`.
    NoEndpoints: An EtcdBackup has no endpoints. | Set `spec.etcdEndpoints`.
    StorageNotSupported: An EtcdBackup uses a storage type other than S3. | Set `spec.storageType` to `S3`.
- title: etcd normal operation
  entries:
    QuorumAnswers: A quorum responds.
    Healthy: No member is down.
    Creating: The cluster is starting for the first time.
    Starting: Pods that cannot start from an outdated template are being recreated.
    StartingOver: None of the retained PVCs has data, so the cluster starts as a new one, from its backups if it has any.
    MembersStarting: Some members have not responded since their first start, or a scale-up has yet to add them.
    WaitingForFormer: Objects of a deleted cluster with the same name are still being removed.
    WaitingForCertificates: cert-manager has not issued the certificates yet.
    Resizing: A member is being added or removed to reach `spec.size`.
    Joining: A new member joins as a learner and catches up before it is promoted.
    Replacing: A lost or corrupt member is being replaced, or an unmanaged member that never started is being removed.
    Rolling: Members are restarted one at a time to apply a new pod template.
    EnablingTLS: TLS is being turned on for the running cluster. The message names the stage.
    Upgrading: Members are moving to a newer version.
    UpgradeWaits: The version change waits for a precondition, such as healthy members or a snapshot.
    Downgrading: Members are moving to an older version.
    RenewingStatefulSet: The StatefulSet is being recreated. Its pods keep running.
    Authenticating: Users and roles are being updated.
    Defragmenting: Members are defragmented one at a time.
    MakingRoom: The operator compacts and defragments the database to clear a NOSPACE alarm.
    Verifying: The snapshot for a restore is being selected and verified.
    Staging: Jobs write the data of a restore to the volumes, while the members still serve.
    SafetySnapshot: A snapshot of the current data is being taken before a restore.
    Stopping: All members are stopping for a restore.
    TidyingUp: The data from before the restore is being removed from the volumes.
    Rebuilding: The cluster is being rebuilt from a surviving member after quorum loss.
    QuorumBack: The quorum returned, so the rebuild was cancelled.
    Importing: A live import is starting, waits for a member, or keeps the source's members in the majority.
    ImportSnapshot: A snapshot of the source is being taken before a live import changes it.
    ReadyForCutover: The new members have joined the source. | Move the clients, then set `spec.importFrom.cutover`.
    CuttingOver: The leadership moves to the new members, and the source's members are removed.
    ImportAborting: The new members leave the source, and their pods and PVCs are deleted.
    Waiting: An EtcdBackup has not taken its snapshot yet.
- title: etcd faults and risks
  entries:
    NoLeader: No leader responds. | Check the pods and the network between them.
    MembersDown: Some members do not respond or do not reach the leader, or the cluster has fewer voters than desired. |
      If it lasts, check the pods, their nodes and the network between them.
    WaitingForMembers: No quorum responds, but the volumes may still hold the data, so the operator waits. | Fix what
      [keeps the pods from starting](../emergencies/etcd-quorum.md#bring-the-members-back).
    QuorumAtRisk: A member is not removed because that would endanger the quorum. | Bring the other members back.
    RestartWouldLoseData: A pod is not restarted because data that the cluster needs would be lost with it. | Add
      members if storage is ephemeral. For a PVC that is being deleted, see `PVCTerminating`.
    ImportBlocked: The source of a live import is unhealthy, unreachable or does not fit the spec. The operator keeps
      checking. | See the message and [Import a running cluster](../etcd/import.md).
    SourceDiffers: The source of a live import has a setting that the new members lack, or that endangers them. | See
      `status.import.differences`, and [resolve or ignore each entry](../etcd/import.md#differences-from-the-source).
    SourceNotChecked: The pods of an import's source were not found or could not be read. | Compare their settings with
      the spec, and add `pods` to `spec.importFrom.ignore`.
    SourceServiceBroken: A Service of an import's source was given the new pods, and an upgrade of its chart has left it
      without any. | [Set its selector again](../etcd/import.md#2-move-the-clients).
    SourceStillInstalled: The import has completed, but a Helm release can start the source again. |
      [Remove the chart](../etcd/import-bitnami.md#3-move-the-clients-and-remove-the-chart).
    SourceStillServes: The import has completed, but a Service leads to ready pods of the source. Its clients may be
      using a second etcd. | Stop those pods, and move the clients.
    ImportSnapshotFailed: The snapshot of the source failed, so nothing was changed. | Fix the cause in the message, and
      delete the Job to retry at once.
    ImportAborted: The live import was called off. | Delete the resource, or unset `spec.importFrom.abort` to retry.
    LearnerStuck: A new member failed to join several times. The operator retries at the time in the message. | Check
      the logs and the volume of its pod.
    RollStalled: A pod does not become healthy with the new template, so the rollout has stopped. | Correct or revert
      the edit.
    UpgradeStalled: A pod does not become healthy with the new version, so the upgrade has stopped. | Correct
      `spec.version`, or revert it if the message offers that.
    UpgradeRefused: The requested version cannot be reached safely, or the image runs another version. | Correct
      `spec.version`. See [Upgrades](../etcd/upgrades.md).
    Alarm: etcd has raised an alarm and rejects writes. | If it lasts, see `status.alarms` and
      [Maintenance](../etcd/maintenance.md).
    NoSpace: The database has reached its quota, and automatic remediation is off or did not help. | Raise
      `spec.etcd.quotaBackend` or delete keys. If `healNoSpace` is off, also run `etcdctl alarm disarm`.
    VolumeFull: A member exits because its volume is full. Its data is kept. | Raise `spec.storage.size`.
    FirstStartFailed: A new cluster lost a majority of its volumes before the operator had recorded its start. | Follow
      the message.
    CopyDamaged: A member of a rehearsal's copy has corrupt data or lost it. It is not replaced, so the rehearsal fails. |
      Correct the edit, and rehearse again.
    CorruptionUnclear: The data of the members differs, and no majority agrees. | Compare them with `etcdctl endpoint
      hashkv`, or restore a snapshot.
    ForeignData: A pod serves the data of another cluster. | If you restored that data manually, delete the ConfigMap
      `<name>-members` to adopt it.
    ForeignMember: The member list contains a member that the operator does not manage. | If it is not needed, remove it
      with `etcdctl member remove`.
    OperatorDenied: etcd does not accept the operator as root. | Put root's current password in the Secret that
      `spec.auth.rootPasswordSecret` names, and set `passwordLogin`. See [Authentication](../etcd/authentication.md).
    PlaintextPassword: A new cluster has `passwordLogin` without TLS. | Turn TLS on, or add the reason to the annotation
      `triad.dev/accept-risks`.
    SharedIssuer: A new cluster would accept every certificate from a ClusterIssuer. | Use mode `Own` or an Issuer with
      its own CA, or add the reason to the annotation `triad.dev/accept-risks`.
    MixedTokens: An edit changes between simple and JWT tokens while the members run. | Make it during hibernation, or
      add the reason to the annotation `triad.dev/accept-risks`.
    EarlierUsersTrusted: A new cluster without `spec.auth` would trust the EtcdUsers of a deleted one. | Delete the Secret
      `<name>-ca`, or set `spec.auth`.
    PasswordMissing: A password Secret does not exist, or lacks the key that `spec.auth` refers to. | Add it.
    InvalidPermission: A user, role or permission is invalid, and grants nothing. | Correct the one that the message
      names.
    SafetySnapshotBlocked: A restore waits because the current data cannot be saved first. | Fix the cause in the
      message, or annotate the EtcdRestore with `triad.dev/skip-safety-snapshot=true`.
    RestoreFailed: The snapshot that the cluster should start from cannot be selected or verified. | Fix the source that
      the message names.
    RebuildFailed: The Job that rebuilds the cluster from a survivor failed. | Read its logs, or
      [restore a backup](../emergencies/etcd-quorum.md#restore-a-backup).
    TidyingFailed: The data from before a restore could not be removed from a volume. | Read the logs of the Job.
    DataRolledBack: A restore or rebuild may have discarded writes (event). The message gives the revisions.
    EphemeralStorage: The data is in emptyDir volumes, and is lost if a majority of the pods is deleted at once. | Use
      persistent storage for data that you need.
    DefragmentationSkipped: A large member is not defragmented, because the liveness probe from an earlier operator
      release could restart it meanwhile. | Run `triad restart`, or wait for the next rollout.
    PlaintextAllowed: TLS is being turned on, or the client port still accepts connections without TLS. | Wait until the
      message allows https, move all clients to it, and set `spec.tls.plaintextClients` to `Deny`.
    QuotaExceedsVolume: The volumes can fill up before the database reaches its quota. | Raise `spec.storage.size` or
      lower `spec.etcd.quotaBackend`, as the message says. See [Maintenance](../etcd/maintenance.md#size-the-volumes).
    OwnershipUnknown: A user, role or password is not in `spec.auth`, but stays because the operator has no record of
      creating it. | See [Users and roles of unknown origin](../etcd/authentication.md#users-and-roles-of-unknown-origin).
    EvenSize: An even number of members tolerates no more failures than one member fewer. | Use an odd `spec.size`.
    VersionDiffers: The image runs another version than `spec.version` says. | Set `spec.version` to the version of the
      image.
    UnknownVersion: The version is newer than any that the operator was tested with.
    ImageFormatRemoved: The image on quay.io is so old that current container runtimes may not pull it. | Use a newer
      version, or the repository that the message names.
    DataAtRisk: This etcd release can lose or corrupt data when a member is killed. | Upgrade to the release that the
      message names.
    NotSupportedYet: The fields that the message lists have no effect. | Remove or revert them.
- title: etcd users
  entries:
    AuthenticationDisabled: The cluster has no authentication, so an EtcdUser gets no credentials, and earlier ones give
      full access. | Enable `spec.auth` of the cluster.
    CertificateNotPossible: The cluster's TLS settings do not fit the login method of an EtcdUser. | See
      [EtcdUser resources](../etcd/authentication.md#etcduser-resources).
    PermissionsNotEnforced: This etcd release lets users access keys beyond their permissions. | Upgrade to 3.5.33, 3.6.14,
      3.7.1 or later.
- title: etcd snapshot and restore failures
  entries:
    EtcdUnreachable: No member responds to the Job, or the restored member does not serve. | Check the cluster, network
      policies and the logs of the Job.
    NoQuorum: No member that responds has a leader, so a snapshot could miss acknowledged writes. |
      [Restore the quorum](../emergencies/etcd-quorum.md) first.
    EtcdRefused: etcd denied the snapshot request. | Check the client certificate and its permissions.
    TLSSecretInvalid: The client TLS Secret is incomplete. | Add the keys that the message lists.
    StreamCut: The snapshot stream ended early. | If it recurs, check the logs of the member.
    NotAnEtcdSnapshot: The object is not an etcd database. | Check the key.
    SnapshotTooNew: The snapshot comes from a newer minor version than the cluster runs. | Restore it with the version
      that took it.
    SnapshotTooOld: The snapshot is more than one minor version older than the cluster. | Restore it with the version
      that took it, then upgrade.
    DrillDiffers: The revision or hash of the restored data differs from that of the snapshot. | Take a new snapshot,
      and do not rely on this one.
    StreamMissing: The prefix has no continuous backup to replay. | Set `continuous` on the snapshot schedule, or restore
      a full snapshot.
    ChainBroken: A segment of the continuous backup is missing or corrupt. | Restore to the last reachable revision that
      the message names, or to a later window. Take a snapshot to start a new window.
    TargetNotRecoverable: The revision or time is outside the recoverable windows. | Choose one from the windows that
      the message or `triad backups {cluster}` lists.
    NotAJournal: The object that a restore of keys should revert is damaged, or is no journal. | Set `source.key` to the `status.undoKey` of that restore.
    CannotResume: An interrupted restore of keys might bring back keys that clients have deleted since. | Restore the keys again, and check the preview.
    QuotaTooSmall: The restored keys might fill the quota. | Raise `spec.etcd.quotaBackend`, or restore fewer keys.
    ValueTooLarge: etcd has refused some keys, and the others were restored. | Raise `spec.etcd.maxRequest`, and restore the keys again.
    Previewed: A restore of keys has only reported what it would do.
    TimelineAmbiguous: Several timelines have the revision. | Set `timeline` to one that the message lists.
    NotStaged: A pod did not find the data that a Job had written to its volume, so its successor restores the snapshot itself.
    RestoreNotPending: A pod started for a restore that the member record does not list as pending.
    NotRestored: The new cluster started from retained volumes instead of the snapshot. | Create another EtcdRestore to
      overwrite them.
    NameDiffers: A legacy EtcdRestore does not have the name of its cluster. | Make `metadata.name` and
      `spec.etcdCluster.name` equal.
    NotServed: The source of a legacy EtcdRestore is unsupported or invalid. | Use an S3 source.
- title: etcd continuous backup
  text: >-
    These are reasons of `ContinuousBackupHealthy`, a condition of clusters with a
    [continuous backup](../etcd/continuous-backup.md). It also takes the reasons of a failed snapshot.
  entries:
    ContinuousBackupHealthy: The condition is `True` while every revision reaches the bucket within 30 seconds.
    Streaming: Revisions are being stored.
    StreamerStarting: The streamer is starting, or is taking the full snapshot that its stream builds on.
    StreamerDoesNotStart: The Deployment of the streamer or its pod cannot be created or started. | Describe the
      Deployment and its pod, and check the ServiceAccount, image, quota and scheduling.
    StreamerNotResponding: The operator gets no report from the streamer, which may still be working. | Check its log,
      and that NetworkPolicies let the operator reach port 8080 of its pod.
    StreamStalled: The streamer reports no error, but is more than 30 seconds behind. | Check its log, its CPU and the
      latency of the bucket.
    StreamOvertaken: The streamer skipped revisions, and a new full snapshot is being taken. | The message has the cause.
      If it recurs, find out what delays the streamer.
    BackupGap: Some revisions cannot be restored, because the streamer skipped them. The message has the cause (event).
    StreamCleanupFailed: Revisions are being stored, but retention, merging or an additional snapshot failed. | Check
      that the credentials may list, read, write and delete objects.
    TimelineConflict: Another streamer has started a newer timeline, which this one joins. | If it lasts, check that no
      other cluster streams to the prefix.
    RevisionSkipped: etcd's watch left out a revision. The streamer starts a new timeline with a full snapshot.
- title: etcd standby clusters
  entries:
    Following: Every member has the end of the primary's continuous backup.
    StandbyCatchingUp: A member is loading a snapshot, or the revisions after it.
    StandbyBehind: A member has read nothing from the backup for 30 seconds. | Check that its pod can reach the bucket.
    FollowerNotResponding: A pod of the standby does not report. | If it lasts, describe the pod, and let the operator
      reach its port 2381.
    VolumeHasData: A volume of the standby holds the data of an etcd member, which is left alone. | Delete the PVCs, or
      recreate the resource without `spec.standby`.
    Promoting: The standby waits for the end of the backup, or replaces its followers with etcd.
    NotNotified: The promotion is not recorded in the former primary's backup yet, so that cluster raises no alert. |
      Make sure that no client uses it. If its bucket is gone or read-only, set `spec.standby.notifyPrimary` to false.
    StandbyPromoted: A standby of this cluster was promoted. | Move the clients there and hibernate this cluster, or set
      the annotation that the message names.
- title: etcd steps
  column: Step
  entries:
    AddLearner: Adds a member as a non-voting learner.
    PromoteMember: Promotes a learner that has caught up.
    UpdatePeerUrls: Changes the peer URLs of a member while TLS is being turned on.
    RecordPeerTls: Annotates a PVC whose member now uses peer TLS.
    RemoveMember: Removes a member from the cluster.
    MoveLeader: Transfers leadership to another member.
    RestartMember: Deletes the pod of a member so that it starts from the current template.
    EnableDowngrade: Starts the downgrade of the cluster to the previous minor version.
    CancelDowngrade: Cancels a downgrade.
    TurnLog: Advances the Raft log past v2 API entries before a version change.
    Compact: Discards the history before a revision.
    VerifyCopies: Compares the hashes of all members before one is removed for a volume move.
    Defragment: Defragments one member, which serves no requests meanwhile.
    Disarm: Clears an alarm whose cause is fixed.
    MakeRootPassword: Generates the password of the root user.
    ChangeAuth: Updates users and roles, and enables or disables authentication.
    SetSecretOwner: Adds or removes the owner reference of a Secret.
    RenewCertificates: Asks cert-manager to issue certificates again, because the issuer has changed its CA.
    SetRevision: Labels a restored pod with the StatefulSet's newest revision, because it needs no restart.
    SetServing: Labels a pod so that the client Service selects it only if its member votes.
    CreateCluster: Creates the cluster from the template of a restore.
    ConfirmNoVolume: Checks with the API server that no member ever had a volume.
    ConfirmEmpty: Checks with the API server that none of the PVCs has data.
    ConfirmNothingLeft: Checks that no member record, StatefulSet or PVC of an earlier cluster exists.
    ConfirmClaimsStay: Checks that the PVCs of the affected pods are not being deleted.
    ConfirmRestore: Checks that the restore has not started and that no other one is running.
    ConfirmStopped: Checks that the members have stopped.
    ConfirmLoss: Checks that the data and the quorum are really lost before a rebuild or restore.
    ConfirmVolume: Checks that the survivor still has the PVC that it was selected for.
