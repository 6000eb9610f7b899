- title: Prometheus condition types
  column: Type
  entries:
    Reconciled: Whether the spec is applied to a Prometheus, PrometheusAgent, Alertmanager or ThanosRuler. It is
      `Unknown` while the operator waits.
    ConfigurationComplete: Whether every selected monitor, rule, AlertmanagerConfig and additional scrape job is part
      of the configuration.
    ConfigurationChecked: Set to `False` when your own configuration has fields or template files that the operator
      cannot check.
    ConfigurationFits: Set to `False` when a configuration that cannot be split further nears the size of a Secret.
    Configured: Whether an Alertmanager runs with a base configuration that you supplied.
    ReloadSucceeded: Whether the last reload succeeded in every ready pod. See
      [Failed reloads](../prometheus/failure-modes.md#failed-reloads).
    RolloutCompared: Whether the first updated replica had the targets and rule results of the others. See
      [Upgrades](../prometheus/upgrades.md#the-first-updated-replica-is-compared).
    DisksHaveRoom: Appears when a server cannot write to its volume, or that cannot be checked. See
      [Full volumes](../prometheus/failure-modes.md#full-volumes).
    DisruptionBudgetApplied: Whether the operator maintains the PodDisruptionBudgets that the annotation
      `triad.dev/disruption-budget` asks for. See [Disruption budgets](../prometheus/disruption-budgets.md).
    StoragePersistent: Set to `False` when a server without `spec.storage` could not get the default PVC.
    RetentionFits: Set to `False` when a Prometheus keeps less than its retention, because its volume is too small.
    SpecRecorded: Holds a digest of the last accepted spec, which is stored in the annotation
      `triad.dev/last-accepted-spec`.
    Possible: Whether a PrometheusSnapshot can be taken from its Prometheus.
- title: Prometheus rejected specs
  text: These are reasons of `Accepted=False`.
  entries:
    UnsupportedVersion: The version is not supported, or lacks a feature that the spec uses. | Use the version that the
      message names.
    DowngradeNotPossible: The older version could not read the data, or would start with the wrong retention. | Follow
      the steps in the message. See [Upgrades](../prometheus/upgrades.md).
    BreakingChanges: The new version would change what a rule, a monitor or a setting does. | Make the
      [edits](../prometheus/upgrades.md#upgrade-from-2x-to-3x) in the message, or add the reason to the annotation
      `triad.dev/accept-risks`.
    ArgumentTaken: An additional argument is one that the operator sets. | Use the corresponding spec field instead.
    ConfigurationNearlyTooLarge: The compressed configuration fills over 80% of a Secret. | Select fewer resources, or
      divide them among several instances.
    FieldsNotChecked: The version is newer than the operator knows, so unknown fields are published as they are. Or the
      operator cannot read or copy some [template files](../prometheus/alerting.md#add-notification-templates). | Check
      them with that version's `promtool` or `amtool`, or upgrade the operator.
    ConfigurationTooLarge: The compressed configuration does not fit into a Secret. | Select fewer resources, or divide
      them among several instances.
    AbandonedVolumes: The edit renames or removes the claim template, so the pods would start without their data. |
      Revert it, or add the reason to the annotation `triad.dev/accept-risks`.
    HistoryExpires: A copy would become a replacement whose retention deletes restored samples. It stays a copy. | Raise
      `spec.retention`, or add the reason to the annotation `triad.dev/accept-risks`.
    VolumesInOtherZone: The edit assigns a shard to a zone in which its PVCs cannot be mounted. | Reorder the zones, or
      add the reason to the annotation `triad.dev/accept-risks` and delete those PVCs.
    WouldDeleteVolumes: Making the server a copy would recreate its StatefulSet and delete its PVCs. | First set
      `spec.persistentVolumeClaimRetentionPolicy.whenDeleted` to `Retain` in a separate edit.
    VolumeMoveInProgress: The edit removes the shard or the PVC template of a replica whose volume is being moved, or
      would start it on a full volume. | Wait. The edit takes effect when that replica runs again.
    OutdatedSpec: The last accepted spec is older than the one that prometheus-operator applied, so it is not used as a
      fallback. | Correct the current spec.
- title: Prometheus workloads
  entries:
    AllPodsReady: All desired pods are available.
    SomePodsNotReady: Only some of the desired pods are available. | If it lasts, check the events and logs of the other
      pods.
    NoPodReady: No pod is available. | If it lasts, check the events and logs of the pods.
    Annotated: The last accepted spec is recorded.
    SpecRejected: The last edit is not applied. | See the `Accepted` condition.
    Recreating: A StatefulSet is being recreated because an immutable field changed.
    ChangingVolumes: The pods restart on new volumes, one at a time. | If it lasts, check the events of the pod that it
      waits for, and of its PVC.
    RollingShards: Further shards are updated when all pods of the current shard are ready.
    ComparingReplicas: A rollout waits until its first pod has the targets and rule results of the other replicas.
    ReplicasMatch: The first pod of the last rollout had the targets and rule results of the other replicas.
    ReplicasNotCompared: The last rollout went on without that comparison. The message says why.
    MonitoringLost: A rollout is stopped, because its first pod has lost targets or rule results. | Revert the edit, fix
      the cause, or add the reason to the annotation `triad.dev/accept-risks`.
    StorageClassStays: PVCs have another StorageClass than the spec, and no move is in progress. | To start one, remove
      `storageClassName`, and set it again once that edit is accepted.
    ConfigurationWaits: The configuration needs pods with a new template, and their rollout waits for a snapshot or
      another operation. The pods keep their configuration until then.
    ConfigurationNeedsRestart: The configuration is written, but may need something that the pods get only with a
      restart, such as a mount or a sidecar. | Run `triad maintain {cluster}`, delete the outdated pods under `OnDelete`, or
      lower the partition. See [Edits that wait](../prometheus/upgrades.md#edits-that-wait).
    ReplacingStuckPod: A pod with an outdated template is not ready and blocks the rollout, so it is deleted. | If it
      lasts, let the operator delete pods, or delete that pod yourself.
    PodsKept: Pods adopted from prometheus-operator keep their template until an edit changes it.
    ConfigurationUnmanaged: No monitor selector is set, so the operator generates no configuration. | Write the
      configuration Secret yourself, or set a selector.
    AsWritten: The Alertmanager uses the base configuration that you supplied.
    PreviousKept: The Alertmanager is rejected or paused, and keeps the configuration that was last applied. | See the
      `Reconciled` condition.
    NotApplied: The Alertmanager is rejected or paused, so its first base configuration is not applied. | See the
      `Reconciled` condition.
    NothingLeftOut: Every selected resource is part of the configuration.
    SomeLeftOut: Selected resources were skipped for different reasons. | See the message, and the events of those
      resources.
    VolumeFull: A server cannot write to its volume, or has exited because it is full. Its data is kept, and
      rollouts wait. | Raise the size in `spec.storage`. See [Full volumes](../prometheus/failure-modes.md#full-volumes).
    NoWriteFails: No pod reports failing writes any longer.
    WritesNotChecked: The operator cannot read a server's metrics, so a full volume would go unnoticed. | Allow it
      to connect to port 9090 of the pods, 9093 for an Alertmanager, or 10902 for a ThanosRuler.
    WALDamaged: Writes have failed, and Prometheus may discard the samples that followed when it next starts. | Delete
      the pod once its volume has room, if its data is on a PVC.
    WALRepairPending: A pod writes again after a failure, and has yet to restart to repair its write-ahead log. | Wait,
      or follow the message. See [Full volumes](../prometheus/failure-modes.md#full-volumes).
    NoDefaultVolume: The server has no `spec.storage` and got no default PVC, so its data is lost with each pod. | Set
      `spec.storage.volumeClaimTemplate`, or `spec.storage.emptyDir` to accept that.
    RetentionShortened: Prometheus has deleted its oldest samples early to fit its volume. | Raise the size in
      `spec.storage`, or lower `spec.retention`. The condition stays until the history is complete again.
    BudgetApplied: Each StatefulSet has a PodDisruptionBudget.
    OtherBudgetExists: Another PodDisruptionBudget selects the pods or has the same name, so the operator creates none. |
      Delete that budget, or remove the annotation `triad.dev/disruption-budget`.
    UsageNotKnown: The operator cannot tell how full the volumes are, so `triad.dev/storage-max-size` has no effect. |
      Follow the advice in the message, or remove the annotation.
    VolumeMoveFailed: A Job of a volume move failed, the move's PVC was used by something else, or the new PVCs may get
      no volumes. No data was deleted. |
      Follow the advice in the message. See [Move the volumes](../prometheus/scaling.md#move-the-volumes).
    NoPVCTerminating: No PVC is being deleted.
    NotActedOn: The fields that the message lists have no effect. | Remove them. See
      [Ignored fields](../prometheus/ignored-fields.md).
    NothingIgnored: No field is ignored any longer. It appears only while the spec is rejected.
    Reloaded: No pod reports a failed reload.
    ReloadFailed: A pod could not load the new files and keeps the previous configuration. | Read the log that the
      message names, and fix the error before a pod restarts.
    ReloaderUnreachable: The operator cannot read the metrics of a pod's config reloader. | Allow it to connect to port
      8080 of the pods.
    ReloaderNotExposed: The config reloader listens only on localhost, so its reloads are not checked.
- title: Prometheus configuration errors
  text: >-
    The operator skips a selected monitor, rule or AlertmanagerConfig that has one of these errors, and reports it on
    `ConfigurationComplete`. An error in the spec of the workload itself rejects that spec. In both cases, correct the
    field that the message names.
  remedy: Correct the field that the message names.
  entries:
    ReferenceMissing: A referenced Secret, ConfigMap, key or AlertmanagerConfig does not exist.
    InvalidReference: A reference to a Secret or ConfigMap is incomplete or ambiguous.
    FileAccessDenied: A monitor refers to a file although `arbitraryFSAccessThroughSMs.deny` is set, or an AlertmanagerConfig although `alertmanagerConfigFileSystemMode` forbids it.
    ConflictingCredentials: Several mutually exclusive credentials are set.
    InvalidAuthorization: The authorization or OAuth 2.0 settings are invalid.
    InvalidTLS: The TLS settings are inconsistent, for example a certificate without a key.
    InvalidProxy: The proxy settings are inconsistent.
    InvalidHeader: An HTTP header is reserved or invalid.
    InvalidURL: A URL is invalid.
    InvalidScheme: The scheme is neither `http` nor `https`.
    InvalidDuration: A duration is invalid. A valid one is `5m`.
    InvalidTimeout: The scrape timeout is longer than the scrape interval.
    InvalidLimit: A limit is out of range.
    InvalidNumber: A number is out of range.
    InvalidLabelName: A label name is invalid or reserved.
    InvalidNames: The name validation or escaping scheme is invalid.
    InvalidRegex: A regular expression is invalid.
    InvalidRelabeling: A relabeling rule is invalid.
    InvalidSelector: A selector is invalid, or the Prometheus version does not support its mechanism.
    InvalidDiscovery: A service discovery is invalid, or the Prometheus version does not support it.
    InvalidScrapeProtocol: A scrape protocol is unknown or listed twice.
    InvalidScrapeConfig: An additional scrape configuration is malformed.
    InvalidScrapeClass: The scrape classes are inconsistent, for example several are the default.
    UnknownScrapeClass: The Prometheus does not define the requested scrape class.
    InvalidProber: The prober URL of a Probe is not a host with an optional port.
    NoTargets: A Probe has neither static nor Ingress targets.
    InvalidRemote: A remote write or remote read entry is invalid.
    InvalidOTLP: The OTLP settings are invalid for this Prometheus version.
    InvalidTracing: The tracing settings are invalid.
    InvalidRuleGroup: A rule group has an invalid name or setting.
    InvalidRule: A rule is neither a valid recording rule nor a valid alerting rule.
    InvalidExpression: A PromQL expression is invalid.
    InvalidTemplate: A template in a label, annotation, webhook URL or Alertmanager template file is invalid. On a PrometheusRestore, `spec.template` is invalid.
    InvalidAnnotation: An annotation name is invalid.
    NotConfined: The enforced namespace label cannot be added to an expression, such as `info()` with one argument. The message says what to change.
    InvalidReceiver: An Alertmanager receiver is invalid.
    UnsupportedReceiver: A receiver or one of its fields needs a newer Alertmanager.
    InvalidRoute: An Alertmanager route is invalid, for example because its receiver does not exist.
    InvalidMatcher: An Alertmanager matcher is invalid.
    InvalidTimeInterval: An Alertmanager time interval is invalid.
    InvalidConfiguration: Configuration that you supplied as YAML has a field or a value that the server would refuse.
    InvalidYAML: Configuration that you supplied as YAML cannot be parsed or merged.
    TooLarge: The output for one resource does not fit into a Secret or ConfigMap. Split the resource.
    NotUnderstood: The operator failed to process the resource. Report this as a bug.
- title: Prometheus rules without effect
  text: '`triad why` reports these for a PrometheusRule. See [Troubleshoot rules](../prometheus/rules.md).'
  entries:
    NoRules: The PrometheusRule is empty. | Add a group with rules.
    RuleNotLoaded: A pod of the server lacks the rule file. | Wait two minutes, then run `triad why` for the server.
    RuleOutdated: A pod of the server evaluates an earlier revision. | Wait two minutes, then run `triad why` for the
      server.
    RuleEvaluationFailed: The last evaluation of a rule ended with an error. | Follow the message.
    NamespaceEnforced: The server's `enforcedNamespaceLabel` hides the series that a rule selects. | Move the rule, or add
      it to `spec.excludedFromEnforcement`.
    MetricNotFound: The server has had no metric of that name for a day. | Correct the name, or scrape its source.
    LabelNotFound: The series lack a label that a selector requires. | Change the matcher or the monitor.
    LabelValueNotFound: The series have other values than a matcher requires. | Correct it, unless it selects a state
      that has not occurred.
    NoSeries: A selector matches no series now, which may be correct.
    NoResult: A recording rule has no result, although each of its selectors matches. | Check its comparisons, its
      ranges, and the labels on both sides of each operator.
    SplitByShards: Each shard evaluates a rule on only its own targets. | Use a ThanosRuler that queries all shards.
    AlertPending: The condition of an alert holds, but not yet for as long as `for` requires.
    AlertFiring: An alert is firing.
    NoAlertmanager: The server has no Alertmanager to send alerts to. | Add one, or correct its Service and port.
- title: Prometheus monitors without effect
  text: '`triad why` reports these for a monitor or a Service, and the first three also for rules and routes. The operator
    writes those about missing targets to `status.bindings`. See
    [Find a missing target](../prometheus/scraping.md#find-a-missing-target).'
  remedy: Follow the advice in the message.
  entries:
    NoServer: No resource of a kind that selects the object exists. | Create one, unless another system reads the object.
    NotSelected: The selector of the server does not match the labels of the object.
    NamespaceNotSelected: The namespace selector of the server does not match the namespace of the object.
    NotLoaded: The server selects the monitor, but does not have its job.
    NoEndpointsListed: The monitor lists no endpoint, so it has no job.
    NothingMatches: The selector of the monitor matches no Service, pod or Ingress.
    SelectsPodLabels: A ServiceMonitor has the labels of the pods, but must match those of the Service.
    OtherNamespace: The selector matches only in a namespace that the monitor does not search.
    PortNotFound: The Service, its endpoints or the containers do not declare the port.
    ServiceSelectsNoPod: No pod or workload has the labels that the Service selects.
    NoRunningPods: The workload should have pods, but none has an IP address.
    ScaledToZero: The workload has no replicas, or is a CronJob between runs. This is only a note. | Nothing.
    PodsFinished: All pods have succeeded or failed. This is only a note. | Nothing.
    ExternalName: A Service of this type has no endpoints.
    NoEndpoints: A Service without a selector has no addresses.
    WrongDiscoveryRole: The addresses are in an EndpointSlice but Prometheus reads Endpoints, or the reverse.
    DiscoveryForbidden: The ServiceAccount of the server may not list and watch the objects.
    NotDiscovered: The objects exist, but the server has not discovered them.
    NothingDiscovered: The discovery mechanism of a ScrapeConfig returns no target. This is only a note.
    DroppedByRelabeling: A relabeling step drops every target.
    InvalidTarget: Prometheus rejects the address or a label that a target has after relabeling.
    NoTargetFound: A monitor that searches other namespaces has no target. The operator reveals nothing about those. |
      Run `triad why` for the monitor.
    NoMonitor: No monitor selects the Service or its pods.
    NearMiss: A monitor was probably meant to select the Service.
    NoTargetOfService: A monitor selects the Service, but has only other targets.
    ConnectionRefused: Nothing listens on the address of the target.
    ConnectionClosed: The target closes the connection without an answer, often because it expects TLS.
    HostNotFound: The host name of the target does not resolve.
    ScrapeTimeout: The target does not answer in time, or the network drops the request.
    SchemeMismatch: One side uses TLS, and the other does not.
    CertificateNameMismatch: The certificate of the target lacks the name or address that Prometheus uses.
    CertificateNotTrusted: Prometheus does not trust the CA of the target.
    TargetCertificateExpired: The certificate of the target is not valid at this time.
    ClientCertificateRejected: The target requires a client certificate that it trusts.
    ScrapeUnauthorized: The target answers with HTTP 401.
    ScrapeForbidden: The target answers with HTTP 403.
    PathNotFound: The target answers with HTTP 404.
    TargetError: The target answers with another HTTP error.
    LimitExceeded: The scrape exceeds a limit on samples, labels, targets or size.
    NotMetrics: The answer is not in a format of Prometheus.
    ContentTypeRejected: Prometheus 3 does not know the Content-Type of the answer.
    FileNotMounted: The monitor names a file that the Prometheus container lacks.
    ScrapeFailed: The scrape fails with an error that has no known cause.
    SamplesDropped: Metric relabeling drops every sample.
- title: Prometheus routes without effect
  text: '`triad why` reports these for an AlertmanagerConfig, or for an alert. See
    [An alert is not delivered](../prometheus/alerting.md#an-alert-is-not-delivered).'
  entries:
    RouteMissing: The AlertmanagerConfig has no route, so its receivers are not used. | Add `spec.route`.
    RouteNeverMatches: The matchers of a route contradict each other, or the namespace matcher that the operator adds. |
      Correct them, move the AlertmanagerConfig, or set the Alertmanager's `alertmanagerConfigMatcherStrategy`.
    RouteShadowed: Earlier routes take every alert that a route matches. | Reorder the routes, or let the earlier ones
      `continue`.
    RouteNotLoaded: A pod of the Alertmanager lacks the current route. | Wait a few seconds, then run `triad why` for the
      Alertmanager.
    RestrictedToNamespace: The route gets only alerts whose `namespace` label is that of the AlertmanagerConfig. | Move
      it, or set the Alertmanager's `alertmanagerConfigMatcherStrategy`.
    PatternComparedLiterally: A matcher compares for equality with what looks like a regular expression. | Use `=~`.
    MatcherNotSatisfied: A label of the alert does not satisfy a matcher. | Change the matcher or the alerting rule.
    ReceiverUnused: No route names a receiver that has an integration. | Add a route, or remove the receiver.
    ReceiverEmpty: A receiver has no integration, but an unknown field. | Correct the field's name.
    NoSender: No Prometheus names a Service of the Alertmanager. | Add it to `spec.alerting.alertmanagers`.
    AlertmanagerNotReached: A Prometheus has the wrong port, path or scheme for the Alertmanager. | Correct its
      `spec.alerting.alertmanagers`.
    NoAlertReceived: A Prometheus names the Alertmanager, which has received no alert yet.
    NotificationsFail: Requests of a receiver fail. | Follow the message, and read the Alertmanager's log.
    AlertDiscarded: The receiver has no integration, like the usual `null`. | Route the alert to another one.
    AlertTakenEarlier: An earlier route takes the alert, and does not continue. | Reorder the routes.
    AlertSilenced: An active silence matches the alert. | Wait, or expire the silence.
    AlertInhibited: Another firing alert inhibits the alert. | Resolve that one, or narrow the inhibition rule.
    AlertMutedByTime: A time interval mutes the route now. | Wait, or correct the interval.
    AlertNotFiring: The Alertmanager has no alert with the given labels. The answer says what would happen to one.
    AlertHasMoreLabels: A firing alert has further labels, and is muted or takes other routes. | Pass all of its labels.
    OtherReceivers: Routes outside the AlertmanagerConfig take the alert too.
- title: Prometheus snapshots and restores
  entries:
    NothingInTheWay: Snapshots can be taken.
    Taken: The snapshots of all shards were stored.
    PodsNotReady: The snapshot waits for a ready replica of every shard. A restore into a running server fails without any.
    PrometheusMissing: The Prometheus does not exist, or its spec cannot be read. | Check `spec.prometheusName`.
    ListensLocally: The Prometheus listens only on localhost. | Unset its `spec.listenLocal`.
    NoVolume: The Prometheus has no PVC that a Job could mount. | Set its `spec.storage.volumeClaimTemplate`.
    VolumeNotShared: The volumes are `ReadWriteOncePod`, so a Job cannot mount them. | Use `ReadWriteOnce`.
    PrometheusUnreachable: The Job cannot reach the replica. | Check the pod and network policies.
    NoSamplesYet: The Prometheus has no samples yet. | Try again after it has scraped a target.
    NotItsVolume: The samples are not on the volume that the Job mounted. | Check for overrides of the data directory or
      its mount.
    SnapshotChanged: A file changed during the upload. | Take another snapshot.
    LogDamaged: The snapshot was stored without the damaged part of a write-ahead log. | Check the disk, and avoid a restart
      of Prometheus for three hours.
    GaveWay: The Job stopped because Prometheus is down and may need its volume on another node. | Try again when
      Prometheus is running.
    FullerReplica: The Job's replica is not ready or has less history than another, so another Job takes the snapshot. | If
      this stays, check the Jobs of the replica that the message names.
    SourceMissing: The source of the restore cannot be resolved yet. | Check `spec.source`.
    PrometheusExists: A restore creates a new Prometheus, but the name is in use. | Use another `spec.prometheusName`.
    VolumeNotEmpty: The target volume already contains data. | Restore under another name, or delete the PVC.
    OtherShards: The snapshots have another number of shards. | Set `spec.template.shards` to that number.
    NotBlocks: The object is not a Prometheus snapshot, or a drill did not get its samples. | Check the key, or take another
      snapshot.
    RestoreFailed: The PrometheusRestore for the annotation `triad.dev/restore-from` failed, so no pod starts. | Read its
      status, fix the cause and delete it. The operator creates it again. To start without the data, set the annotation
      to the value in the message.
    RestoreUnfinished: The PVCs are left from a restore that did not finish, so no pod starts. | Set the annotation
      `triad.dev/restore-from` to `optional` to repeat it, or to the value in the message to start without the data.
- title: Prometheus volume moves
  text: The annotation `triad.dev/move` of a staging PVC has the phase. A failed Job reports a reason.
  entries:
    Copying: The pod is stopped, and its data is copied to the staging PVC.
    Copied: The staging PVC has a verified copy. The old PVC may be gone.
    SourceChanged: The files changed while they were copied. | Stop whatever else writes to the volume, and delete the
      Job.
- title: Prometheus steps
  column: Step
  entries:
    ReadReferences: Reads the Secret and ConfigMap keys that the configuration refers to.
    CreateConfiguration: Creates an empty configuration Secret for you to manage.
    CreateRestore: Creates the PrometheusRestore that a new Prometheus starts from.
    DiscardJob: Deletes a snapshot Job that has nothing to report, cannot start because its replica is down, or is
      that of a deleted Prometheus.
    TellVerdicts: Reports on monitors and rules whether they were accepted or skipped.
    RefreshPods: Updates pods so that the kubelet refreshes their mounted files at once.
    CreateClaim: Creates a PVC for a restore.
    ConfirmClaims: Checks with the API server that no PVC is being deleted.
    ConfirmReplicas: Checks that no further write has failed in the pods, and that the other replicas are ready.
    PauseRollout: Raises the partition of a StatefulSet so that no pod is replaced.
    HoldRollout: Sets the update strategy of a StatefulSet to `OnDelete`, so that its last live replica keeps running.
    ResumeRollout: Sets the partition of a StatefulSet so that a paused or stuck rollout continues.
    PauseForComparison: Sets the partition of a StatefulSet so that its rollout waits after the first pod.
    EndComparison: Removes that partition, so that the other pods restart.
    KeepPods: Records that an adopted StatefulSet keeps its pod template.
    DropKeys: Removes keys that another operator left in a ConfigMap or Secret.
    RemoveFinalizer: Removes prometheus-operator's finalizer from an adopted resource.
    ScaleShard: Stops a retained shard for hibernation, or starts it again.
    CreateMoveClaim: Creates the staging PVC or the new PVC of a volume move.
    RecordMove: Records the next phase of a volume move on its staging PVC.
    ConfirmClaim: Checks with the API server that the PVC with the other copy of the data is intact.
    ConfirmUnused: Checks with the API server that no other pod uses a PVC.
    ReleaseClaim: Deletes the finished snapshot and restore pods that keep a replaced PVC from being deleted.
    RetainShard: Records when a retained shard was scaled down.
    CreateCluster: Creates the Prometheus from the template of a restore.
