# CamelCase strings in the source that are neither a condition type, a reason nor a step.
# The kinds and enum values of the CRDs need no entry.
condition statuses and event fields: ["True", "False", Unknown, Normal, Warning, Acquire, Act, Configure]
status values: [Follower, Leader, Learner, Unreachable, Forcing, OneAtATime, Restart, Upgrade, Reason]
names of rules that can be skipped: [MigrationChecks, PreUpgradeSnapshot]
internal API errors: [Changed, Gone, Unauthorized, Unmet]
Kubernetes: [
  ConfigMap, CronJob, Deployment, Job, List, Node, PersistentVolumeClaim, Pod, Secret, StatefulSet, All, Always, Background,
  ContainerCannotRun, Equal, Foreground, IfNotPresent, In, Never, Opaque, Orphan, Parallel, StartError,
  PodDisruptionBudget, PodScheduled, ContainersReady, Service, ServiceAccount, DaemonSet, NetworkPolicy, Namespace, Recursive,
  Endpoints, EndpointSlice, Lease, Role, ClusterRole,
]
waiting containers: [
  CreateContainerConfigError, CreateContainerError, ErrImageNeverPull, ErrImagePull, ImagePullBackOff, InvalidImageName,
]
Kubernetes resources and their limits: [
  BestEffort, Burstable, Guaranteed, Container, Infeasible, LimitRange, Memory, NotBestEffort, NotTerminating,
  PodResizeInProgress, PodResizePending, PriorityClass, RestartContainer,
]
states of listed snapshots: [Archived, Complete, Corrupt, Partial]
answers of the lineage: [StartEmpty, Restore, Follow, Wait, Owner, Recreated, Returned, Successor, Seed, New, Spent]
states of a restored Prometheus PVC: [Abandoned, Unfinished]
phases of the comparison of Prometheus replicas: [Comparing, Stopped, Finished]
fields of storage responses: [ETag, EnumerationResults, ListBucketResult, Name, NextContinuationToken, NextMarker, Parts,
  UploadId, Uploads]
fields of STS responses: [AccessKeyId, Arn, Expiration, SecretAccessKey, SessionToken]
internal marks of a plan: [Deferred, Call]
changes of etcd's users and roles: [Allow, Enable, Forbid, GiveRole, TakeRole]
results of a verification: [Skipped]
figures of the recoverability report: [Client, Server, Continuous, Unscheduled, ContinuousBackup, Snapshot, Drill, Rehearsal, Missed]
Azure: [KeyVault]
stages of an etcd import and TLS switch: [
  Aborted, Aborting, Checking, Completed, Promoting, Removing, Advertising, Issuing, Preparing,
]
why a streamer takes a snapshot or ends a timeline: [
  AuthChanged, KeyChanged, LongReplay, NoBase, TakingSnapshot, ClusterReplaced, Compacted, Diverged, FellBehind,
  KeyRemoved, MessageTooLarge, StreamDamaged,
]
cert-manager: [Issuer, CAChanged]
schemas and HTTP: [Items, Length, Maximum, Minimum, Properties, ClusterDomain, DNSTimeoutInSecond, Accept, Bearer, OAuth]
etcd: [
  Authenticate, AuthDisable, AuthEnable, AuthStatus, Disable, RoleAdd, RoleDelete, RoleGet, RoleGrantPermission, RoleList,
  RoleRevokePermission, UserAdd, UserChangePassword, UserDelete, UserGet, UserGrantRole, UserList, UserRevokeRole, To,
]
Elasticsearch: [
  Elasticsearch, OpenSearch, Bitnami, Elastic, ConnectException, ExpiredToken, InvalidAccessKeyId, NoSuchBucket, SignatureDoesNotMatch,
  UnknownHostException,
]
Prometheus: [Desired, Replicas, Underscores, VerifyClientCertIfGiven]
Go types and values in configurations: [
  AnyURL, Base2Bytes, HostPort, JiraFieldConfig, Local, Location, Matchers, MatchRegexps, Null, SecretURL,
  TracingClientType, ValidationScheme, Legacy,
]
