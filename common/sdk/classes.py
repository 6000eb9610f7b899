"""Classes: defaults and limits for many clusters."""

lazy from common.features.classes.api import class_kind as class_kind
lazy from common.features.classes.backups.credentials import is_withdrawn as is_withdrawn
lazy from common.features.classes.backups.defaults import BackupSupport as BackupSupport
lazy from common.features.classes.hook import with_classes as with_classes
lazy from common.features.classes.observe_schedules import generated_schedules as generated_schedules
lazy from common.features.classes.reconciler import class_reconciler as class_reconciler
lazy from common.keys.class_keys import CLASS_GRANT as CLASS_GRANT
lazy from common.resources.class_merge import value_at_path as value_at_path
lazy from common.resources.class_meta import backups_since as backups_since
lazy from common.resources.class_meta import edit_id as edit_id
lazy from common.resources.class_meta import max_volume_bytes as max_volume_bytes
lazy from common.resources.class_record import ClassName as ClassName
lazy from common.resources.kind import SIZE_PATH as SIZE_PATH
