- title: Elasticsearch condition types
  column: Type
  text: Except for `Encrypted`, each of these is present only while there is something to report.
  entries:
    Encrypted: Whether the cluster uses TLS.
    Paused: Set to `True` while `spec.paused` is set. It is also the reason of `Progressing` then.
    RulesSkipped: Set to `True` while the annotation `triad.dev/skip-rules` skips a rule, and to `False` if no name in it
      has an effect.
    ElasticsearchStarts: Set to `False` when a node exits during startup.
    NodesLetIn: Set to `False` when a node is too old to join.
    NodesTakeShards: Set to `False` when a node was manually excluded from allocation.
    MasterLossSurvivable: Set to `False` when the cluster cannot survive the loss of one master-eligible node.
    VersionAsAsked: Set to `False` while a version change is blocked or waiting.
    VersionTested: Set to `False` when the version is older than the oldest tested one.
    NodeAttributesAvailable: Set to `False` when nodes may not get an attribute in `nodeAttributes`.
    ZonesFound: Set to `False` when a zone has no Kubernetes node.
    StorageAsAsked: Reports that the requested StorageClass is not in use, or cannot be checked.
    VolumesInUse: Set to `False` when an unused PVC may hold data that the cluster lacks.
    EckDataMigrated: Set to `False` when a new cluster started empty next to the PVCs of an ECK cluster of the same name.
    DisksHaveRoom: Set to `False` when disks are nearly full.
    Writable: Set to `False` when a cluster-wide block or allocation filters stop writes or new indices.
    Unrestricted: Set to `False` when a cluster's or an ElasticsearchConfig's spec has a block or an allocation filter.
    MemoryLimited: Set to `False` when a node set has neither a memory limit nor a heap size.
    MemoryMapped: Set to `False` when memory mapping is disabled, which is the default. It is not a warning.
    CertificatesAsAsked: Set to `False` when a certificate is unusable or expires soon.
    UsersAsAsked: Set to `False` when a user or role cannot be configured as specified.
    CredentialsInSecrets: Set to `False` when a legacy resource contains credentials in plain text.
    DataStreamsAllocatable: Set to `False` when no node is in the hot tier.
    KibanaAvailable: Whether every Kibana pod is ready.
    ExporterAvailable: Whether the exporter's pod is ready.
    TakenOver: Whether a takeover is final. It is present while `spec.takeover` is set or the source's chart remains.
- title: Elasticsearch rejected specs
  text: These are reasons of `Accepted=False`.
  entries:
    UnmanagedPVC: A PVC with the name of a new cluster's PVC lacks the cluster's labels. | Delete it, rename the cluster,
      or label it with the command in the message.
    VersionUnknown: The version is not a valid Elasticsearch or OpenSearch version. | Use a full version, such as
      `8.19.0`.
    VersionTooOld: The version is older than the oldest that the operator can run. | Use a newer version.
    NoMasters: No node can be elected master. | Add master-eligible nodes, preferably three.
    NoDataNodes: No node can hold ordinary indices. | Give a node set the role `data` or `data_content`.
    NoHotTier: No node can hold a data stream. A running cluster only reports this. | Give a node set the role `data`
      or `data_hot`.
    RoleUnknown: This version does not have a requested node role. | Remove the role, or upgrade first.
    RoleIncomplete: A node set has the role `voting_only` without `master`. | Add the role `master`.
    DataRoleStays: Nodes that have held data would not start without the role `data` or `master`. | Revert the roles,
      add a new node set, then remove the old one.
    MasterRoleStays: The edit removes the role `master` before Elasticsearch 7.0, or from more than eight nodes at once. |
      Revert the roles, add a new node set, then remove the old one.
    NodesHibernated: The edit removes a hibernated node set or its data role, which needs a drain. | Revert the edit,
      resume the cluster, then repeat it.
    NamesCollide: Two node sets or zones result in the same name. | Rename one of them.
    NameInvalid: A field does not contain a valid name. | Correct the field that the message names.
    AmountInvalid: A resource quantity is invalid. | Use a value such as `512Mi`, `10Gi` or `500m`.
    HeapTooLarge: The heap does not fit into the memory limit. | Set the heap to half of the limit.
    SettingReserved: The configuration contains a setting that the operator manages. | Remove the setting.
    SecurityNotPossible: This version or image does not support TLS and authentication. | Use another version, or set
      `spec.tls.mode` to `Disabled`.
    AuthNotPossible: Authentication is requested for a cluster without TLS, or OpenSearch cannot honor a field of
      `spec.auth`. | Use a cluster with TLS, or remove the field that the message names.
    ReclaimPolicyUnknown: The `volume-reclaim-policy` of a legacy resource is invalid. | Use `Delete` or `Retain`.
    RunByAnotherOperator: The legacy operator created this cluster, and it is still running. | Migrate it. See [Legacy
      API](../elasticsearch/legacy-api.md).
- title: Elasticsearch normal operation
  entries:
    Answering: Every shard has a started copy.
    AsExpected: The cluster is not degraded.
    Running: The cluster matches the spec.
    Creating: The cluster has not formed yet.
    Forming: The first master-eligible nodes have not elected a master yet.
    FormerClusterGoes: Objects of a deleted cluster with the same name are still being removed.
    WaitingForPods: No pod is ready yet.
    WaitingForNodes: Fewer nodes have joined than the spec requests.
    NodesStart: Nodes are starting.
    PodsNotReady: A pod is not ready yet, either that of a node that has joined, or one of Kibana or the exporter.
    Rolling: Nodes are being restarted to apply a new pod template.
    RestartUnderWay: A node is restarting.
    StatefulSetPending: No node restarts until Kubernetes has processed the changes to all StatefulSets.
    Recovering: The next restart waits for shards to recover or relocate.
    SnapshotRuns: The next restart waits for a running snapshot.
    OthersFirst: A master-eligible node waits until other nodes are upgraded or have become master-eligible.
    UpgradeWaits: The upgrade waits for a precondition, such as a snapshot or the migration of system indices.
    PreparingShutdown: Elasticsearch is moving tasks, such as machine learning jobs, off a node that is about to stop.
    SkippedByAnnotation: The rules in the message are [skipped](../elasticsearch/upgrades.md#skip-a-rule).
    Draining: Shards are moving off nodes.
    WaitingForPodToGo: The pod of a removed node is terminating.
    PasswordSpreads: The nodes have not loaded a changed password or permission, or OpenSearch's security index, yet.
    SecureSettingsChanged: Secure settings are being written to the keystore.
    SpecPaused: Reconciliation is paused by `spec.paused`. | To continue, run `triad resume {cluster}`.
    ByTLS: Connections use TLS.
    PlainHTTP: Clients connect without TLS, as `spec.tls.plainHTTP` requests. The nodes use TLS between them.
    AwaitingCluster: Kibana starts after the restore or the takeover.
    PodsReady: Every pod of Kibana or of the exporter is ready.
    TurnedOff: TLS is disabled by `spec.tls.mode`.
- title: Elasticsearch faults and risks
  entries:
    CertificateUnverifiable: The exporter can reach the nodes under no DNS name of the HTTP certificate. | Add the
      Service's name to the certificate.
    Yellow: Some replica shards are not allocated. | If it lasts, check `_cluster/allocation/explain`.
    Red: Some shards have no started copy, so restarts and node removals are blocked. | Bring the missing nodes back, or
      [restore the affected indices](../emergencies/elasticsearch-red.md).
    NotAnswering: No node or no elected master responds. | Check the pods and network policies.
    NoMaster: No master is elected. | Bring a majority of the master-eligible nodes back.
    NoMasterElected: A majority of the master-eligible nodes has been running for a while without electing a master. |
      If their volumes were lost, bring them back or restore a snapshot into a new cluster.
      If a node set lost the master role meanwhile, revert its roles and keep its PVCs.
    NothingToFormFrom: The nodes hold no cluster state, although this is not the first start. | If the PVCs hold nothing
      that you need, delete the cluster and its PVCs and create it again.
    NodesDown: A node has left the cluster. | If it lasts, check its pod.
    NodesMissing: A node has not joined in the expected time, or its pod has a problem. | Check the events and logs of
      the pod.
    PodsDoNotStart: No pod is ready, and at least one cannot start. | Fix the cause in the message.
    PodCannotEnd: A pod is stuck terminating on a Kubernetes node that does not respond. | Bring the node back. Only if
      it is powered off, apply the out-of-service taint from the message.
    SettingRefused: Elasticsearch exits during startup because of a setting. | Correct the setting that the message
      names.
    EndsAtStart: Elasticsearch exits during startup. | Read the message and the logs of the pod.
    OlderThanTheOthers: A node of a removed node set is too old to join the upgraded cluster. | Add the node set to the
      spec again.
    NodeSetMissing: The PVC of a removed node set may hold data that the cluster lacks. | Add the node set to the spec
      again.
    EckVolumesExist: The cluster started empty, and the PVCs of an ECK cluster of the same name exist. | Restore a snapshot
      of that cluster, or set the annotation `triad.dev/ignore-earlier-backups=true`.
    DrainImpossible: The remaining nodes cannot take the shards, or an index is closed. | Follow the message. Add
      capacity, lower the replica count, or revert the scale-down.
    DrainStuck: Elasticsearch cannot move the remaining shards off a node. | Fix the allocation rule that the message
      names.
    LastMaster: A node is not removed because no other master-eligible node has joined. | Bring another one up.
    ShutdownStalled: The node shutdown API reports a shard that cannot leave a node. | Ask `_cluster/allocation/explain`
      about the shard in the message.
    MastersMissing: A master-eligible node is not removed or restarted while another one is missing. | Bring the missing node back.
    LastShardCopy: A node is not restarted because it holds the only started copy of a replicated shard. | Check
      `_cluster/allocation/explain`, or set `number_of_replicas` of the index to 0.
    AllocationDisabled: Shard allocation was disabled manually, which blocks restarts. | Set
      `cluster.routing.allocation.enable` to null.
    ClusterReadOnly: A cluster-wide block rejects writes and restores. Restarts and drains wait. |
      [Lift the block](../elasticsearch/configuration.md#blocks-and-allocation-filters).
    IndexCreationBlocked: OpenSearch rejects new indices. | Raise `storage.size` if the disks are nearly full. Otherwise
      reset `cluster.blocks.create_index`.
    AllNodesExcluded: Allocation filters exclude every data node, so new indices get no shards. | Correct the filter
      that the message names.
    BlockConfigured: The spec has a block for the cluster or for new indices. | Remove it unless it is intended.
    AllocationRestricted: The spec has a setting that keeps shards off nodes. | Check that enough data nodes remain.
    ExcludedByHand: A node was manually excluded from allocation. | Remove the exclusion, or make room for its shards
      elsewhere.
    TooFewMasters: The cluster stops if one master-eligible node fails. | Run at least three.
    NodeLabelMissing: A Kubernetes node lacks a label in `nodeAttributes`, so a pod could not start there. | Label the
      node, or correct `nodeLabel`.
    NodesUnreadable: The operator may not read the Nodes, whose labels `nodeAttributes` needs. | Grant it `list` and
      `watch` on `nodes`, or use `zones`.
    NodeLabelsNotChecked: A plan cannot tell whether the operator may read the labels in `nodeAttributes`. | Check the
      condition `Accepted` after you apply the edit.
    AwarenessAttributeMissing: Shard allocation awareness uses an attribute that some data nodes would not have. | Give
      them the attribute, or remove it from the awareness setting first.
    NoMachineInZone: No Kubernetes node has the zone in its `topology.kubernetes.io/zone` label. | Correct the zones, or
      add nodes there.
    RuleUnknown: The annotation `triad.dev/skip-rules` has a name that no rule has. | Use the names in the message.
    RuleNotSkippable: The annotation `triad.dev/skip-rules` names a rule that cannot be skipped. | Remove the name.
    UpgradeRefused: There is no supported upgrade path to the requested version. | See the message and
      [Upgrades](../elasticsearch/upgrades.md).
    DowngradeRefused: The requested version is older than one that a node has run. | Revert `spec.version`. To go back,
      restore a snapshot into a new cluster.
    DeprecationsCritical: Critical deprecations block the major upgrade. | Resolve what `GET _migration/deprecations`
      lists.
    IndicesTooOld: Old indices block the major upgrade. | Reindex or delete them. For an upgrade to 9, a write block is
      also enough. Roll a data stream over before you change its write index.
    FeatureMigrationFailed: The migration of system indices failed. | Check `GET _migration/system_features`, and retry
      with `POST`.
    OlderThanTested: The version is older than the oldest tested one. | Upgrade when you can.
    LowWatermark: A volume is nearly full and cannot grow. | Raise `storage.maxSize`, add nodes, or delete indices.
    VolumeFull: A node's volume has no space left. Its data is kept. | Raise `storage.size`.
    FloodStage: Indices are read-only because a disk was nearly full. | Raise `storage.size`, add nodes, or delete
      indices. Writes then resume automatically.
    StorageClassStays: Volumes have another StorageClass than the spec, and no move is in progress. | Follow the message
      to start one. A legacy resource cannot move.
    MoveImpossible: Before 7.0, the volume of the only master cannot be replaced. | Add masters, upgrade, or revert the
      edit.
    StorageClassInvalid: The provisioner rejects a parameter of a zone's StorageClass, so its PVCs stay Pending. | Delete
      the class, and recreate it if the operator does not.
    ZoneClassMissing: Only some zones have a StorageClass of their name, so the others use the default class. | Create
      the missing classes before the cluster.
    ZoneClassDiffers: The existing StorageClass of a zone overrides fields of `spec.storage`. | Remove those fields, or
      make them match the class.
    ProvisionerMissing: The CSI driver for a legacy provisioner is missing, so new volumes use the default StorageClass.
      | Install the driver if you need it.
    StorageClassesNotReadable: The operator may not list StorageClasses or CSIDrivers, so it creates no StorageClass. |
      Create the classes that the message lists.
    NoPVCTerminating: No PVC is being deleted.
    NoMemoryLimit: Each pod of a node set sizes its heap from the memory of its Kubernetes node. | Set
      `resources.limits.memory`.
    NotAllowed: Memory mapping is disabled, which can slow searches. | Raise `vm.max_map_count` on all Kubernetes nodes,
      then set `spec.allowMmap`.
    NotLetIn: The nodes respond, but reject the password of the operator. | If it lasts, see `PasswordRejected`.
    PasswordRejected: The nodes still reject the user of the operator after they had time to load it. | Check that
      `spec.config` keeps the file realm enabled, or delete the Secret that the message names.
    NotRenewed: The operator cannot renew the HTTP certificate of a cluster that it took over. | Set `spec.tls.issuerSecret`,
      replace the certificate in time, or move the clients to the operator's CA.
    AuthorityRenewed: ECK's CA has a new certificate with the same key, and the original one will expire. | Give clients
      the new one by the date in the message. Then set the annotation `triad.dev/renewed-ca-loaded` to `true`.
    PasswordMissing: A password Secret or its key is missing. Existing users keep their password. | Add it.
    PrivilegeUnknown: A role has a privilege that the operator does not know. | Check its spelling.
    KeptAsMade: The cluster keeps the TLS state that it was created with. | To change it, restore a snapshot into a new
      cluster.
    VersionWithout: This version or image has no TLS support, so connections use plain HTTP.
    SecurityIndexUnavailable: The security index of OpenSearch has no started copy. | Bring a data node back, or delete
      the index with the admin certificate so that the operator recreates it.
    PlainText: A legacy resource contains credentials in plain text. | Remove them from the resource and rotate them.
    NotActedOn: The fields that the message lists have no effect. | Remove them.
- title: Elasticsearch takeovers
  text: See [Take over a running cluster](../elasticsearch/takeover.md).
  entries:
    TakingOver: The operator is replacing the source's StatefulSets or restarting its nodes. | Do not delete the source.
    TakeoverStopped: A restarted node has not come back as it was, the health is worse than before, or something else
      controls the nodes again. | Correct the cause that the message names, or go back with its commands.
    AwaitingCommit: Every node has restarted and joined, and you can still go back. | Set `spec.takeover.commit`.
    HelmReleaseExists: The source's Helm release still has the StatefulSets. | Remove the chart as the message says.
    Committed: The takeover is final.
    TakeoverUnfinished: The edit is not possible before the takeover is final. | Revert it, or set
      `spec.takeover.commit`.
    SourceNotFound: A node set names a StatefulSet that does not exist. | Correct `statefulSet.name`.
    SourceUnknown: The StatefulSet was not created by ECK or by a supported chart. | Restore a snapshot into a new
      cluster instead.
    SourceMismatch: The spec differs from the running cluster in something that must stay the same. | Correct the field
      that the message names.
    SourceNotReleased: ECK or an autoscaler still controls the nodes, or a PVC would be deleted with its owner. |
      Run the command in the message.
    SourceRejectsPassword: The source rejects the password of `elastic`. | Check `spec.auth.elasticPasswordSecret`.
    SourceUnreachable: No master of the source responds. | Check `spec.tls` and the NetworkPolicies.
    SourceUnhealthy: The source is red or recovering, or one of its nodes is not ready. | Repair it first.
- title: Elasticsearch users
  text: These are reasons of an [ElasticsearchUser](../elasticsearch/users.md), and of its cluster's `UsersAsAsked`.
  entries:
    RoleNotFound: A role in the user's `spec.roles` does not exist. | Correct the name, or create the role.
    ServiceNotInCertificate: The HTTP certificate lacks the name that clients would connect to, so the user gets no
      Secret. | Add the name in the message to the certificate, or set `spec.auth.clientAddress`.
    NamespaceNotInPolicy: The cluster's NetworkPolicy may keep the user's namespace out. | Select the namespace by its
      name in `spec.networkPolicy.http`.
    RealmFull: The Secret with all users and roles has no room for a user's permissions. | Delete users, or let them
      share roles of `spec.auth.roles`.
    ApiKeysUnchecked: The API keys cannot be listed, so a revoked user may still have one. | Check the health of the
      `.security` index.
- title: Elasticsearch configuration objects
  text: These are reasons of an ElasticsearchConfig and of its items.
  entries:
    InSync: Every item matches the spec.
    Applying: Items are being written or deleted.
    Idle: No item is being written.
    ClusterNotReady: The cluster does not exist, has not started or is paused. | Check `spec.clusterName`.
    ItemInvalid: The name of an item cannot be used. | Rename or remove the item.
    NameTaken: The cluster has an item of this name that this resource did not create. | Rename the item, or follow the
      message to take it over.
    ItemRejected: The cluster rejects an item, or its deletion. | Correct what the message names.
    SettingOverridden: A transient setting takes precedence over the item. | Reset it with the request in the message.
    DependencyFailed: An item names another one that could not be created. | Correct the other item.
    DeletionBlocked: A removed item stays in the cluster, because one that may replace it is not applied. | Correct the
      other item. Give a [renamed template](../elasticsearch/configuration.md#rename-an-index-template) a higher priority.
    OwnershipUnknown: The cluster has a removed item that may now be someone else's, so it is not deleted. | See
      [Recreation and recovery](../elasticsearch/configuration.md#recreation-and-recovery).
    OwnershipNotRecorded: The cluster rejects the setting that records the resource's items. | Remove the cause that the
      message names, such as a read-only block.
    TooManyItems: The resource has more than 400 items. | Split it.
- title: Elasticsearch snapshots and restores
  entries:
    ClusterStarts: The snapshot waits until the cluster has a keystore.
    KeysMissing: The destination's keys are being added to the keystore.
    PluginUnconfirmed: The keys are added once every node has joined and has the plugin for the destination.
    PluginMissing: A node does not have the plugin for the destination. | Follow the message, or use an image that
      includes it.
    AwaitingNodeRestart: The nodes restart to get the plugin, CA, identity or PVC that a destination needs. | If it
      lasts, check what blocks the rollout in `status.pendingNodes`.
    AwaitingVolume: A Job checks that the PVC of a destination can be mounted, before the nodes restart with it. | If it
      lasts, describe the pod of that Job.
    RepositoryChanged: A snapshot was taken or deleted while `triad backups` read the repository. | Run it again.
    DestinationUnsupported: This version cannot use a field of the destination, or two destinations name different
      roles. | Change the field that the message names.
    KeysNotRead: The nodes do not find the S3 keys in their keystore. | Check whether the image contains a keystore of
      its own.
    Busy: Another operation is using the repository. | Try again when it has finished.
    ElasticsearchUnreachable: The Job cannot reach the cluster. | Check the cluster and network policies.
    ElasticsearchRefused: Elasticsearch rejected a request of the Job. | Read its response in the message.
    SnapshotPartial: Some shards are missing from the snapshot. | Fix the shards that the message lists, and take
      another snapshot.
    IndexExists: An open index has the name or the write alias of one that is to be restored. | Delete it, or set
      `spec.rename`.
    NothingToRestore: The patterns select nothing that can be restored from the snapshot. | Correct `spec.indices` in a
      new restore.
    IndexProtected: OpenSearch's security plugin rejected the restore. | Remove `.opendistro_security` and other system
      indices from `spec.indices`.
    GlobalStateUnsupported: OpenSearch's security plugin does not allow restoring global state into a running cluster. |
      Remove `spec.includeGlobalState`, or restore into a new cluster.
    DataDiffers: An index that a drill restored lacks documents or writes that it had before the snapshot. | Take another
      snapshot, run the drill again, and check the storage.
    WriteRejected: An index, alias or data stream that a drill restored takes no write or cannot roll over. | Create
      what the message names in the cluster, and take another snapshot.
    RestoreFailed: The restore that the cluster was created for has failed or is gone. | Read its status. The message says
      how to retry it, and how to open the cluster without it.
    RestoreIncomplete: Some indices were not restored completely. | Check `_cluster/allocation/explain`. The message
      names the safety snapshot, if there is one.
    SafetySnapshotFailed: Nothing was restored because the safety snapshot failed. | Fix the cause, or set
      `spec.skipSafetySnapshot` in a new restore.
    KibanaKeyMissing: The Kibana of a restored cluster got new encryption keys, and cannot decrypt the restored alerting
      rules and connectors. | Copy the original key into the Secret that the event names, and restart Kibana.
    FeatureStatesUnsupported: Feature states need Elasticsearch 7.12 or later. | Use `spec.indices` instead.
- title: Elasticsearch steps
  column: Step
  entries:
    ExcludeFromAllocation: Sets the nodes that shards must move off. Manual exclusions are kept.
    ExcludeFromVoting: Removes a master-eligible node from the voting configuration.
    RegisterShutdown: Registers the restart or removal of a node with the node shutdown API.
    DeleteShutdown: Deletes a shutdown record of the operator.
    ClearVotingExclusions: Clears the voting configuration exclusions.
    EnableAllocation: Restricts shard allocation for a restart, or enables it again.
    RetryAllocation: Retries shard allocations that have failed.
    SetAwareness: Sets or resets the attribute for shard allocation awareness.
    ResumeLifecycle: Starts the lifecycle policies of a cluster that is no longer a copy.
    SetMinimumMasters: Sets `minimum_master_nodes` before version 7, or removes it afterwards.
    MigrateFeatures: Migrates system indices for the next major version.
    LetWriteAgain: Removes the read-only block that a full disk caused.
    Flush: Flushes the indices before a restart.
    ConfirmStop: Checks that no PVC is being deleted before the pods stop for hibernation.
    RestartNode: Deletes a pod so that it starts from the current template.
    ReplaceBrokenPod: Deletes a pod that never started successfully.
    ReplaceShutOutNode: Deletes the pod of a node that the cluster does not admit.
    LowerReplicas: Scales a StatefulSet down after its last nodes were drained.
    GiveUpMasters: Deletes a StatefulSet of master-eligible nodes that never ran.
    ResumeBootstrap: Restarts an initial master so that it can form the cluster.
    RenewStatefulSet: Deletes a StatefulSet in order to recreate it. Its pods keep running.
    DeleteDrainedClaim: Deletes the PVC of a node that was drained and removed.
    ReplaceVolume: Deletes the PVC and the pod of a drained node, which then starts on a new volume.
    DropSurplusCopies: Unassigns the shard copies that exist only because a volume move added a node.
    KeepClaim: Removes the mark that allows a PVC to be deleted.
    KeepVolumes: Resets the `whenScaled` PVC retention policy of a StatefulSet, so that a scale-down deletes no PVC.
    RecordOnClaims: Copies the cluster record to the PVCs, which outlive its ConfigMap.
    WriteUsers: Writes users, roles and password hashes to the Secret of the file realm.
    LoadUsers: Writes users and roles to the security index of OpenSearch, and has the nodes load them.
    InvalidateCredentials: Invalidates the API keys and tokens of users that were deleted, or lost a password or a
      permission.
    RecordLoadedRevocations: Records that no node accepts the previous access of these users, so their next API keys stay valid.
    PublishCertificate: Writes the renewed HTTP certificate and its CA to the Secret in which ECK published them.
    CopyCertificate: Copies a certificate that you supplied to the Secret that the pods mount.
    TellPods: Updates pods so that the kubelet refreshes their certificates and users at once.
    SetSecretOwners: Adds or removes the owner references of Secrets.
    KeepKeys: Updates the keystore with the current S3 keys and secure settings.
    MoveKeys: Copies plain-text S3 keys from a legacy resource to a Secret.
    CreateKibanaKeys: Creates the Secret with Kibana's encryption keys.
    ReleaseClaims: Removes ECK's owner reference from the PVCs of a takeover's source.
    DeleteEckRecords: Deletes ECK's desired nodes and restart records from Elasticsearch.
    ConfirmTakeover: Checks with live reads that a takeover can be committed.
    AdoptNodes: Labels the pods and PVCs of a takeover's source.
    OwnPods: Makes the cluster a second owner of its pods, so that they outlive a StatefulSet that Helm deletes.
    KeepReleaseObject: Annotates an object that the cluster needs, so that Helm, Argo CD and Flux do not prune it.
    ResetSelector: Removes the labels that a chart has added to the selector of an adopted Service.
    CopyReleaseObjects: Copies the objects of a Helm release that the cluster needs into a Secret.
    RecreateReleaseObject: Recreates a deleted object of a Helm release from its copy.
    DeleteReleaseCopies: Deletes those copies, once the Helm release no longer has the objects.
    AdoptClientObjects: Takes ownership of the source's Services, and releases its Secrets from ECK.
    SyncItems: Writes and deletes the items of an ElasticsearchConfig.
    RecordInitialRestore: Records on the PVCs that the initial restore has ended, which opens the cluster to clients.
    AskForRestore: Creates the ElasticsearchRestore that a new cluster starts from.
    CreateCluster: Creates the cluster from the template of a restore.
