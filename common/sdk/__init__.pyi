# Resource types
from common.features.backups.api import Destination as Destination
from common.features.backups.schedules.cron_times import CronTimes as CronTimes
from common.keys.declaration import MetadataKey as MetadataKey
from common.keys.declaration import ValueType as ValueType
from common.kube.resource import Resource as Resource
from common.resources.fields import Conditions as Conditions
from common.resources.fields import Embedded as Embedded
from common.resources.fields import Label as Label
from common.resources.fields import ObservedGeneration as ObservedGeneration
from common.resources.fields import Quantity as Quantity
from common.resources.fields import doc as doc
from common.resources.fields import matching as matching
from common.resources.kind import Column as Column
from common.resources.kind import CustomResource as CustomResource
from common.resources.kind import Kind as Kind
from common.resources.kind import OneShot as OneShot
from common.resources.kind import Readiness as Readiness
from common.resources.kind import Scale as Scale
from common.workload.version import Version as Version

# isort: split
# Operators
from common.control.commands.cli import main as main
from common.control.key import Key as Key
from common.control.operator import Operator as Operator
from common.control.operator import Reconciler as Reconciler
from common.control.operator import Reconcilers as Reconcilers
from common.control.operator import World as World
from common.control.operator import watch_owned as watch_owned
from common.control.spec.retained import Retained as Retained
from common.control.spec.spec_hold import SpecHold as SpecHold
from common.kube.client import Client as Client
from common.kube.errors import Conflict as Conflict
from common.kube.informer import Watch as Watch
from common.workload.manifests import owned_object as owned_object

# isort: split
# Plans
from common.control.outcome import proceed as proceed
from common.control.outcome import step as step
from common.control.outcome import wait as wait
from common.control.plan import Apply as Apply
from common.control.plan import Call as Call
from common.control.plan import Condition as Condition
from common.control.plan import Delete as Delete
from common.control.plan import Event as Event
from common.control.plan import Manifest as Manifest
from common.control.plan import Plan as Plan
from common.control.plan import Reason as Reason
from common.control.plan import Refused as Refused
from common.control.plan import SpecFinding as SpecFinding
from common.control.plan import Step as Step
from common.control.plan import apply_all as apply_all
from common.operations.window import defer as defer
from common.text import format_names as format_names
from common.text import timestamp as timestamp

# isort: split
# Operations
from common.control.admission import Exemption as Exemption
from common.control.admission import Operation as Operation
from common.control.admission import OperationStatus as OperationStatus
from common.control.admission import OperationStatuses as OperationStatuses
from common.control.admission import OperationType as OperationType
from common.operations.gate import admitted_steps as admitted_steps
from common.operations.report import with_gate as with_gate

# isort: split
# Kubernetes objects
from common.kube.objects import Job as Job
from common.kube.objects import Object as Object
from common.kube.objects import ObjectMeta as ObjectMeta
from common.kube.objects import PersistentVolumeClaim as PersistentVolumeClaim
from common.kube.objects import Pod as Pod
from common.kube.objects import RawObject as RawObject
from common.kube.objects import StatefulSet as StatefulSet
from common.kube.resource import CONFIG_MAP as CONFIG_MAP
from common.kube.resource import JOB as JOB
from common.kube.resource import POD as POD
from common.kube.resource import PVC as PVC
from common.kube.resource import SECRET as SECRET
from common.kube.resource import SERVICE as SERVICE
from common.kube.resource import STATEFUL_SET as STATEFUL_SET
from common.kube.unstructured import Unstructured as Unstructured

# isort: split
# Replicated applications
from common.operations.gate import Gate as Gate
from common.replicated.api import ClusterSpec as ClusterSpec
from common.replicated.api import ClusterStatus as ClusterStatus
from common.replicated.api import Storage as Storage
from common.replicated.api import cluster_kind as cluster_kind
from common.replicated.application import DATA_DIRECTORY as DATA_DIRECTORY
from common.replicated.application import TLS_DIRECTORY as TLS_DIRECTORY
from common.replicated.application import Backups as Backups
from common.replicated.application import ClusterContext as ClusterContext
from common.replicated.application import Connection as Connection
from common.replicated.application import Credential as Credential
from common.replicated.application import Rehearsals as Rehearsals
from common.replicated.application import ReplicatedApplication as ReplicatedApplication
from common.replicated.observation import ClusterObservation as ClusterObservation
from common.replicated.observation import Member as Member
from common.replicated.observation import record as record
from common.replicated.observation import restart as restart
from common.replicated.observation import when_admitted as when_admitted
from common.replicated.operator import build_operator as build_operator
from common.replicated.operator import run_application as run_application
from common.storage.failure import Failure as Failure
from common.workload.client_service import ClientService as ClientService
from common.workload.client_service import ServiceSettings as ServiceSettings
from common.workload.common_metadata import CommonMetadata as CommonMetadata
from common.workload.volume_spec import VolumeSettings as VolumeSettings

# isort: split
# Tests
from common.testing.conformance.adapter import ConformanceAdapter as ConformanceAdapter
from common.testing.conformance.replicated import ReplicatedAdapter as ReplicatedAdapter
from common.testing.conformance.suite import check_pair as check_pair
from common.testing.conformance.suite import check_sequence as check_sequence
from common.testing.conformance.suite import conformance_pairs as conformance_pairs
from common.testing.conformance.suite import random_sequences as random_sequences
from common.testing.conformance.user import User as User
from common.testing.conformance.user import UserAction as UserAction
from common.testing.crashes import killed_after_each_write as killed_after_each_write
from common.testing.kubernetes.pods import FakePod as FakePod
from common.testing.kubernetes.pods import ProcessExit as ProcessExit
from common.testing.offline import observe_example as observe_example
from common.testing.offline import plan_example as plan_example
from common.testing.offline import plan_manifests as plan_manifests

# isort: split
# Supporting types
from common.cli.features.application import Application as Application
from common.cli.features.application import ClusterKind as ClusterKind
from common.control.admission import Admission as Admission
from common.control.commands.job_commands import JobCommand as JobCommand
from common.control.metrics import Instrumentation as Instrumentation
from common.control.operator import Flags as Flags
from common.control.operator import StateObjects as StateObjects
from common.control.plan import Action as Action
from common.control.spec.retained import BackupLimits as BackupLimits
from common.features.backups.api import AzureBlob as AzureBlob
from common.features.backups.api import BackupVolume as BackupVolume
from common.features.backups.api import ClientEncryption as ClientEncryption
from common.features.backups.api import CopySchedule as CopySchedule
from common.features.backups.api import CopyStatus as CopyStatus
from common.features.backups.api import Encryption as Encryption
from common.features.backups.api import GoogleStorage as GoogleStorage
from common.features.backups.api import Retention as Retention
from common.features.backups.api import SnapshotSchedule as SnapshotSchedule
from common.features.backups.api import StorageLocation as StorageLocation
from common.features.backups.api import WebIdentity as WebIdentity
from common.features.backups.formats.result import BaseResult as BaseResult
from common.features.backups.formats.result import BaseSnapshotResult as BaseSnapshotResult
from common.features.backups.job_settings import JobSettings as JobSettings
from common.features.backups.schedules.backup_volumes import ClaimState as ClaimState
from common.features.backups.schedules.observation import ObservedCronJob as ObservedCronJob
from common.features.backups.schedules.observation import ObservedJob as ObservedJob
from common.features.backups.schedules.observation import ObservedRun as ObservedRun
from common.features.backups.schedules.observation import ObservedSnapshots as ObservedSnapshots
from common.features.backups.schedules.observation import SnapshotEntry as SnapshotEntry
from common.features.backups.schedules.observation import SnapshotOutcome as SnapshotOutcome
from common.features.backups.schedules.observed_copies import CopyCronJob as CopyCronJob
from common.features.backups.schedules.observed_copies import CopyPod as CopyPod
from common.features.backups.schedules.observed_copies import CopyRun as CopyRun
from common.features.backups.schedules.observed_copies import DesiredCopy as DesiredCopy
from common.features.backups.schedules.observed_copies import ObservedCopies as ObservedCopies
from common.features.certificates.observation import ObservedCA as ObservedCA
from common.features.certificates.observation import ObservedCertificate as ObservedCertificate
from common.features.certificates.observation import ObservedCertificates as ObservedCertificates
from common.features.certificates.observation import PreviousCA as PreviousCA
from common.features.rehearsal.api import RehearsalCheck as RehearsalCheck
from common.features.rehearsal.api import RehearsalOptions as RehearsalOptions
from common.features.rehearsal.upgrade.api import RehearsalSettings as RehearsalSettings
from common.json_types import JsonDict as JsonDict
from common.json_types import JsonMapping as JsonMapping
from common.kube.client import Listing as Listing
from common.kube.client import Propagation as Propagation
from common.kube.codec import Bookmark as Bookmark
from common.kube.codec import Codec as Codec
from common.kube.codec import ListMeta as ListMeta
from common.kube.codec import WatchEvent as WatchEvent
from common.kube.config import ClientConfig as ClientConfig
from common.kube.errors import ApiError as ApiError
from common.kube.informer import Fallback as Fallback
from common.kube.objects import ContainerState as ContainerState
from common.kube.objects import ContainerStates as ContainerStates
from common.kube.objects import ContainerStatus as ContainerStatus
from common.kube.objects import Data as Data
from common.kube.objects import JobCondition as JobCondition
from common.kube.objects import JobStatus as JobStatus
from common.kube.objects import ObjectCondition as ObjectCondition
from common.kube.objects import OwnerReference as OwnerReference
from common.kube.objects import PodCondition as PodCondition
from common.kube.objects import PodContainer as PodContainer
from common.kube.objects import PodSpec as PodSpec
from common.kube.objects import PodStatus as PodStatus
from common.kube.objects import PVCSpec as PVCSpec
from common.kube.objects import PVCStatus as PVCStatus
from common.kube.objects import Requests as Requests
from common.kube.objects import Secret as Secret
from common.kube.objects import StatefulSetStatus as StatefulSetStatus
from common.kube.store import HasMeta as HasMeta
from common.kube.store import Store as Store
from common.operations.repair import Outage as Outage
from common.operations.settings import Hibernation as Hibernation
from common.operations.settings import Operations as Operations
from common.operations.window import Window as Window
from common.replicated.api import RestoreSource as RestoreSource
from common.replicated.api import RestoreSpec as RestoreSpec
from common.replicated.api import SnapshotInfo as SnapshotInfo
from common.replicated.api import SnapshotSpec as SnapshotSpec
from common.replicated.observation import JobResult as JobResult
from common.replicated.observation import Workload as Workload
from common.resources.fields import Resources as Resources
from common.resources.fields import StatusCondition as StatusCondition
from common.resources.kind import LegacyAPI as LegacyAPI
from common.resources.kind import Problem as Problem
from common.resources.kind import ValidationRule as ValidationRule
from common.storage.addressing import Provider as Provider
from common.testing.conformance.scenario import AdapterFactory as AdapterFactory
from common.testing.conformance.user import ManifestPath as ManifestPath
from common.testing.conformance.user import Session as Session
from common.testing.conformance.violations import Check as Check
from common.testing.kubernetes.cluster import FakeKubernetes as FakeKubernetes
from common.testing.kubernetes.pods import Processes as Processes
from common.testing.kubernetes.pods import Program as Program
from common.testing.kubernetes.volumes import Volume as Volume
from common.workload.maintenance_window import MaintenanceWindow as MaintenanceWindow
from common.workload.pvc import ObservedPVC as ObservedPVC

# isort: split
# Response limits
from common.limits.errors import ResponseTooLarge as ResponseTooLarge
from common.limits.relay import limited_connection as limited_connection
