"""Rehearsals, and the isolation of a cluster's copy."""

lazy from common.features.copies.observe import observe_new_copy as observe_new_copy
lazy from common.features.copies.spec import drop_fields as drop_fields
lazy from common.features.copies.spec import isolate_cluster as isolate_cluster
lazy from common.features.copies.spec import isolate_metadata as isolate_metadata
lazy from common.features.copies.spec import isolate_pod_template as isolate_pod_template
lazy from common.features.copies.spec import nested_mapping as nested_mapping
lazy from common.features.copies.template import detach_certificates as detach_certificates
lazy from common.features.copies.template import detach_claim as detach_claim
lazy from common.features.copies.template import detach_fields as detach_fields
lazy from common.features.copies.template import detach_volumes as detach_volumes
lazy from common.features.rehearsal.api import rehearsal_kind as rehearsal_kind
lazy from common.features.rehearsal.application import RehearsalApplication as RehearsalApplication
lazy from common.features.rehearsal.isolation import CopySpec as CopySpec
lazy from common.features.rehearsal.isolation import Isolation as Isolation
lazy from common.features.rehearsal.pod_isolation import separate_pod_spec as separate_pod_spec
lazy from common.features.rehearsal.reconciler import rehearsal_reconciler as rehearsal_reconciler
lazy from common.features.rehearsal.upgrade.hold import with_upgrade_hold as with_upgrade_hold
lazy from common.features.rehearsal.upgrade.policy import STANDARD_IMMEDIATE_FIELDS as STANDARD_IMMEDIATE_FIELDS
lazy from common.features.rehearsal.upgrade.policy import UpgradePolicy as UpgradePolicy
lazy from common.features.rehearsal.values import NO_BACKUP as NO_BACKUP
lazy from common.features.rehearsal.values import CheckAccess as CheckAccess
lazy from common.features.rehearsal.values import Comparison as Comparison
lazy from common.features.rehearsal.values import RestoredBackup as RestoredBackup
lazy from common.workload.copies import COPY_OF as COPY_OF
lazy from common.workload.copies import is_copy as is_copy
lazy from common.workload.copies import original_of as original_of
lazy from common.workload.rehearsal_copy import copy_name as copy_name
lazy from common.workload.rehearsal_copy import is_rehearsal_copy as is_rehearsal_copy

# isort: split
# Supporting types
lazy from common.features.rehearsal.upgrade.policy import Release as Release
