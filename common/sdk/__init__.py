"""The public interface for writing an operator; see docs/sdk.

The imports are lazy, so that pure rules and short-lived Jobs do not load the Kubernetes client.
"""

# Resource types
lazy from common.features.backups.api import Destination as Destination
lazy from common.features.backups.schedules.cron_times import CronTimes as CronTimes
lazy from common.keys.declaration import MetadataKey as MetadataKey
lazy from common.keys.declaration import ValueType as ValueType
lazy from common.kube.resource import Resource as Resource
lazy from common.resources.fields import Conditions as Conditions
lazy from common.resources.fields import Embedded as Embedded
lazy from common.resources.fields import Label as Label
lazy from common.resources.fields import ObservedGeneration as ObservedGeneration
lazy from common.resources.fields import Quantity as Quantity
lazy from common.resources.fields import doc as doc
lazy from common.resources.fields import matching as matching
lazy from common.resources.kind import Column as Column
lazy from common.resources.kind import CustomResource as CustomResource
lazy from common.resources.kind import Kind as Kind
lazy from common.resources.kind import OneShot as OneShot
lazy from common.resources.kind import Readiness as Readiness
lazy from common.resources.kind import Scale as Scale
lazy from common.workload.version import Version as Version

# isort: split
# Operators
lazy from common.control.commands.cli import main as main
lazy from common.control.key import Key as Key
lazy from common.control.operator import Operator as Operator
lazy from common.control.operator import Reconciler as Reconciler
lazy from common.control.operator import Reconcilers as Reconcilers
lazy from common.control.operator import World as World
lazy from common.control.operator import watch_owned as watch_owned
lazy from common.control.spec.retained import Retained as Retained
lazy from common.control.spec.spec_hold import SpecHold as SpecHold
lazy from common.kube.client import Client as Client
lazy from common.kube.errors import Conflict as Conflict
lazy from common.kube.informer import Watch as Watch
lazy from common.workload.manifests import owned_object as owned_object

# isort: split
# Plans
lazy from common.control.outcome import proceed as proceed
lazy from common.control.outcome import step as step
lazy from common.control.outcome import wait as wait
lazy from common.control.plan import Apply as Apply
lazy from common.control.plan import Call as Call
lazy from common.control.plan import Condition as Condition
lazy from common.control.plan import Delete as Delete
lazy from common.control.plan import Event as Event
lazy from common.control.plan import Manifest as Manifest
lazy from common.control.plan import Plan as Plan
lazy from common.control.plan import Reason as Reason
lazy from common.control.plan import Refused as Refused
lazy from common.control.plan import SpecFinding as SpecFinding
lazy from common.control.plan import Step as Step
lazy from common.control.plan import apply_all as apply_all
lazy from common.operations.window import defer as defer
lazy from common.text import format_names as format_names
lazy from common.text import timestamp as timestamp

# isort: split
# Operations
lazy from common.control.admission import Exemption as Exemption
lazy from common.control.admission import Operation as Operation
lazy from common.control.admission import OperationStatus as OperationStatus
lazy from common.control.admission import OperationStatuses as OperationStatuses
lazy from common.control.admission import OperationType as OperationType
lazy from common.operations.gate import admitted_steps as admitted_steps
lazy from common.operations.report import with_gate as with_gate

# isort: split
# Kubernetes objects
lazy from common.kube.objects import Job as Job
lazy from common.kube.objects import Object as Object
lazy from common.kube.objects import ObjectMeta as ObjectMeta
lazy from common.kube.objects import PersistentVolumeClaim as PersistentVolumeClaim
lazy from common.kube.objects import Pod as Pod
lazy from common.kube.objects import RawObject as RawObject
lazy from common.kube.objects import StatefulSet as StatefulSet
lazy from common.kube.resource import CONFIG_MAP as CONFIG_MAP
lazy from common.kube.resource import JOB as JOB
lazy from common.kube.resource import POD as POD
lazy from common.kube.resource import PVC as PVC
lazy from common.kube.resource import SECRET as SECRET
lazy from common.kube.resource import SERVICE as SERVICE
lazy from common.kube.resource import STATEFUL_SET as STATEFUL_SET
lazy from common.kube.unstructured import Unstructured as Unstructured

# isort: split
# Replicated applications
lazy from common.operations.gate import Gate as Gate
lazy from common.replicated.api import ClusterSpec as ClusterSpec
lazy from common.replicated.api import ClusterStatus as ClusterStatus
lazy from common.replicated.api import Storage as Storage
lazy from common.replicated.api import cluster_kind as cluster_kind
lazy from common.replicated.application import DATA_DIRECTORY as DATA_DIRECTORY
lazy from common.replicated.application import TLS_DIRECTORY as TLS_DIRECTORY
lazy from common.replicated.application import Backups as Backups
lazy from common.replicated.application import ClusterContext as ClusterContext
lazy from common.replicated.application import Connection as Connection
lazy from common.replicated.application import Credential as Credential
lazy from common.replicated.application import Rehearsals as Rehearsals
lazy from common.replicated.application import ReplicatedApplication as ReplicatedApplication
lazy from common.replicated.observation import ClusterObservation as ClusterObservation
lazy from common.replicated.observation import Member as Member
lazy from common.replicated.observation import record as record
lazy from common.replicated.observation import restart as restart
lazy from common.replicated.observation import when_admitted as when_admitted
lazy from common.replicated.operator import build_operator as build_operator
lazy from common.replicated.operator import run_application as run_application
lazy from common.storage.failure import Failure as Failure
lazy from common.workload.client_service import ClientService as ClientService
lazy from common.workload.client_service import ServiceSettings as ServiceSettings
lazy from common.workload.common_metadata import CommonMetadata as CommonMetadata
lazy from common.workload.volume_spec import VolumeSettings as VolumeSettings

# isort: split
# Tests
lazy from common.testing.conformance.adapter import ConformanceAdapter as ConformanceAdapter
lazy from common.testing.conformance.replicated import ReplicatedAdapter as ReplicatedAdapter
lazy from common.testing.conformance.suite import check_pair as check_pair
lazy from common.testing.conformance.suite import check_sequence as check_sequence
lazy from common.testing.conformance.suite import conformance_pairs as conformance_pairs
lazy from common.testing.conformance.suite import random_sequences as random_sequences
lazy from common.testing.conformance.user import User as User
lazy from common.testing.conformance.user import UserAction as UserAction
lazy from common.testing.crashes import killed_after_each_write as killed_after_each_write
lazy from common.testing.kubernetes.pods import FakePod as FakePod
lazy from common.testing.kubernetes.pods import ProcessExit as ProcessExit
lazy from common.testing.offline import observe_example as observe_example
lazy from common.testing.offline import plan_example as plan_example
lazy from common.testing.offline import plan_manifests as plan_manifests

# isort: split
# Supporting types
lazy from common.cli.features.application import Application as Application
lazy from common.cli.features.application import ClusterKind as ClusterKind
lazy from common.control.admission import Admission as Admission
lazy from common.control.commands.job_commands import JobCommand as JobCommand
lazy from common.control.metrics import Instrumentation as Instrumentation
lazy from common.control.operator import Flags as Flags
lazy from common.control.operator import StateObjects as StateObjects
lazy from common.control.plan import Action as Action
lazy from common.control.spec.retained import BackupLimits as BackupLimits
lazy from common.features.backups.api import AzureBlob as AzureBlob
lazy from common.features.backups.api import BackupLocation as BackupLocation
lazy from common.features.backups.api import BackupVolume as BackupVolume
lazy from common.features.backups.api import ClientEncryption as ClientEncryption
lazy from common.features.backups.api import CopySchedule as CopySchedule
lazy from common.features.backups.api import CopyStatus as CopyStatus
lazy from common.features.backups.api import Encryption as Encryption
lazy from common.features.backups.api import GoogleStorage as GoogleStorage
lazy from common.features.backups.api import Retention as Retention
lazy from common.features.backups.api import ScheduleStatus as ScheduleStatus
lazy from common.features.backups.api import SnapshotSchedule as SnapshotSchedule
lazy from common.features.backups.api import StorageLocation as StorageLocation
lazy from common.features.backups.api import TimeSpan as TimeSpan
lazy from common.features.backups.api import WebIdentity as WebIdentity
lazy from common.features.backups.formats.report import LocationsResult as LocationsResult
lazy from common.features.backups.formats.result import BaseResult as BaseResult
lazy from common.features.backups.formats.result import BaseSnapshotResult as BaseSnapshotResult
lazy from common.features.backups.job_settings import JobSettings as JobSettings
lazy from common.features.backups.schedules.backup_volumes import ClaimState as ClaimState
lazy from common.features.backups.schedules.observation import EncryptionKeys as EncryptionKeys
lazy from common.features.backups.schedules.observation import ObservedCronJob as ObservedCronJob
lazy from common.features.backups.schedules.observation import ObservedJob as ObservedJob
lazy from common.features.backups.schedules.observation import ObservedRun as ObservedRun
lazy from common.features.backups.schedules.observation import ObservedSnapshots as ObservedSnapshots
lazy from common.features.backups.schedules.observation import SnapshotEntry as SnapshotEntry
lazy from common.features.backups.schedules.observation import SnapshotOutcome as SnapshotOutcome
lazy from common.features.backups.schedules.observed_copies import CopyCronJob as CopyCronJob
lazy from common.features.backups.schedules.observed_copies import CopyPod as CopyPod
lazy from common.features.backups.schedules.observed_copies import CopyRun as CopyRun
lazy from common.features.backups.schedules.observed_copies import DesiredCopy as DesiredCopy
lazy from common.features.backups.schedules.observed_copies import ObservedCopies as ObservedCopies
lazy from common.features.backups.schedules.observed_locations import FormerLocation as FormerLocation
lazy from common.features.backups.schedules.observed_locations import LocationRun as LocationRun
lazy from common.features.backups.schedules.observed_locations import ObservedLocations as ObservedLocations
lazy from common.features.certificates.observation import ObservedCA as ObservedCA
lazy from common.features.certificates.observation import ObservedCertificate as ObservedCertificate
lazy from common.features.certificates.observation import ObservedCertificates as ObservedCertificates
lazy from common.features.certificates.observation import PreviousCA as PreviousCA
lazy from common.features.rehearsal.api import RehearsalCheck as RehearsalCheck
lazy from common.features.rehearsal.api import RehearsalOptions as RehearsalOptions
lazy from common.features.rehearsal.upgrade.api import RehearsalSettings as RehearsalSettings
lazy from common.json_types import JsonDict as JsonDict
lazy from common.json_types import JsonMapping as JsonMapping
lazy from common.kube.client import Listing as Listing
lazy from common.kube.client import Propagation as Propagation
lazy from common.kube.codec import Bookmark as Bookmark
lazy from common.kube.codec import Codec as Codec
lazy from common.kube.codec import ListMeta as ListMeta
lazy from common.kube.codec import WatchEvent as WatchEvent
lazy from common.kube.config import ClientConfig as ClientConfig
lazy from common.kube.errors import ApiError as ApiError
lazy from common.kube.informer import Fallback as Fallback
lazy from common.kube.objects import ContainerState as ContainerState
lazy from common.kube.objects import ContainerStates as ContainerStates
lazy from common.kube.objects import ContainerStatus as ContainerStatus
lazy from common.kube.objects import Data as Data
lazy from common.kube.objects import JobCondition as JobCondition
lazy from common.kube.objects import JobStatus as JobStatus
lazy from common.kube.objects import ObjectCondition as ObjectCondition
lazy from common.kube.objects import OwnerReference as OwnerReference
lazy from common.kube.objects import PodCondition as PodCondition
lazy from common.kube.objects import PodContainer as PodContainer
lazy from common.kube.objects import PodSpec as PodSpec
lazy from common.kube.objects import PodStatus as PodStatus
lazy from common.kube.objects import PVCSpec as PVCSpec
lazy from common.kube.objects import PVCStatus as PVCStatus
lazy from common.kube.objects import Requests as Requests
lazy from common.kube.objects import Secret as Secret
lazy from common.kube.objects import StatefulSetStatus as StatefulSetStatus
lazy from common.kube.store import HasMeta as HasMeta
lazy from common.kube.store import Store as Store
lazy from common.operations.repair import Outage as Outage
lazy from common.operations.settings import Hibernation as Hibernation
lazy from common.operations.settings import Operations as Operations
lazy from common.operations.window import Window as Window
lazy from common.replicated.api import RestoreSource as RestoreSource
lazy from common.replicated.api import RestoreSpec as RestoreSpec
lazy from common.replicated.api import SnapshotInfo as SnapshotInfo
lazy from common.replicated.api import SnapshotSpec as SnapshotSpec
lazy from common.replicated.observation import JobResult as JobResult
lazy from common.replicated.observation import Workload as Workload
lazy from common.resources.fields import Resources as Resources
lazy from common.resources.fields import StatusCondition as StatusCondition
lazy from common.resources.kind import LegacyAPI as LegacyAPI
lazy from common.resources.kind import Problem as Problem
lazy from common.resources.kind import ValidationRule as ValidationRule
lazy from common.storage.addressing import Provider as Provider
lazy from common.testing.conformance.scenario import AdapterFactory as AdapterFactory
lazy from common.testing.conformance.user import ManifestPath as ManifestPath
lazy from common.testing.conformance.user import Session as Session
lazy from common.testing.conformance.violations import Check as Check
lazy from common.testing.kubernetes.cluster import FakeKubernetes as FakeKubernetes
lazy from common.testing.kubernetes.pods import Processes as Processes
lazy from common.testing.kubernetes.pods import Program as Program
lazy from common.testing.kubernetes.volumes import Volume as Volume
lazy from common.workload.maintenance_window import MaintenanceWindow as MaintenanceWindow
lazy from common.workload.objectives import RecoveryObjectives as RecoveryObjectives
lazy from common.workload.pvc import ObservedPVC as ObservedPVC

# isort: split
# Classes
lazy from common.control.spec.class_hook import ClassHook as ClassHook
lazy from common.control.upkeep import Upkeep as Upkeep
lazy from common.resources.class_record import ClassRecord as ClassRecord
lazy from common.resources.class_record import Limits as Limits
lazy from common.resources.class_record import RecordedClass as RecordedClass
lazy from common.resources.class_support import ClassSupport as ClassSupport

# isort: split
# Response limits
lazy from common.limits.errors import ResponseTooLarge as ResponseTooLarge
lazy from common.limits.relay import limited_connection as limited_connection
