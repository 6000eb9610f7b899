"""The pipeline that plans a cluster, and what it asks of an application."""

lazy from common.control.combine import combine as combine
lazy from common.engine.application import Application as Application
lazy from common.engine.application import Cluster as Cluster
lazy from common.engine.application import Outcome as Outcome
lazy from common.engine.application import State as State
lazy from common.engine.operator import with_shared_features as with_shared_features
lazy from common.engine.pipeline import plan_cluster as plan_cluster
lazy from common.engine.status import PAUSED as PAUSED
lazy from common.engine.status import SHARED_CONDITIONS as SHARED_CONDITIONS
lazy from common.workload.group import Group as Group
lazy from common.workload.group import GroupMember as GroupMember
lazy from common.workload.group import VolumeFields as VolumeFields
lazy from common.workload.group import group_members as group_members
lazy from common.workload.memoize import once_per_observation as once_per_observation
