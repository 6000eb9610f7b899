"""Classes: defaults and limits for many clusters."""

lazy from common.features.classes.api import class_kind as class_kind
lazy from common.features.classes.backups.defaults import BackupSupport as BackupSupport
lazy from common.features.classes.reconciler import class_reconciler as class_reconciler
