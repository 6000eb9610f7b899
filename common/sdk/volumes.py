"""PVCs, and their expansion and moves."""

lazy from common.control.objects.pvc_protection import template_annotations as template_annotations
lazy from common.control.objects.pvc_protection import terminating_pvcs_condition as terminating_pvcs_condition
lazy from common.control.objects.storage import AnnotateClaim as AnnotateClaim
lazy from common.control.objects.storage import orphan_stateful_set as orphan_stateful_set
lazy from common.features.volumes.default_class import provisions_by_default as provisions_by_default
lazy from common.features.volumes.expansion import each_volume as each_volume
lazy from common.features.volumes.expansion import growing_now as growing_now
lazy from common.features.volumes.expansion import unsupported_expansion as unsupported_expansion
lazy from common.features.volumes.moves import CLASS_POLL_SECONDS as CLASS_POLL_SECONDS
lazy from common.features.volumes.moves import DATA_DOES_NOT_FIT as DATA_DOES_NOT_FIT
lazy from common.features.volumes.moves import MOVING_VOLUMES as MOVING_VOLUMES
lazy from common.features.volumes.moves import STORAGE_CLASS_MISSING as STORAGE_CLASS_MISSING
lazy from common.features.volumes.moves import active_move as active_move
lazy from common.features.volumes.moves import allows_static_moves as allows_static_moves
lazy from common.features.volumes.moves import awaits_template as awaits_template
lazy from common.features.volumes.moves import has_outdated_template as has_outdated_template
lazy from common.features.volumes.moves import may_replace_pvcs as may_replace_pvcs
lazy from common.features.volumes.moves import move_problem as move_problem
lazy from common.features.volumes.moves import moves_data as moves_data
lazy from common.features.volumes.moves import named_volume_problem as named_volume_problem
lazy from common.features.volumes.moves import needs_new_volumes as needs_new_volumes
lazy from common.features.volumes.moves import planned_move as planned_move
lazy from common.features.volumes.moves import planned_moves as planned_moves
lazy from common.features.volumes.moves import replace_unbound_pvc as replace_unbound_pvc
lazy from common.features.volumes.moves import unmoved_pvcs as unmoved_pvcs
lazy from common.features.volumes.observation import StorageClasses as StorageClasses
lazy from common.features.volumes.observation import Usage as Usage
lazy from common.features.volumes.observation import Volumes as Volumes
lazy from common.features.volumes.observe import observe_classes as observe_classes
lazy from common.features.volumes.observe import was_shrinking_refused as was_shrinking_refused
lazy from common.features.volumes.recovery import grown_volume_bytes as grown_volume_bytes
lazy from common.features.volumes.recovery import recovery_volume_bytes as recovery_volume_bytes
lazy from common.features.volumes.report import VOLUMES_AS_ASKED as VOLUMES_AS_ASKED
lazy from common.features.volumes.report import VOLUMES_HAVE_ROOM as VOLUMES_HAVE_ROOM
lazy from common.features.volumes.rules import VOLUMES_BLOCKED_REASONS as VOLUMES_BLOCKED_REASONS
lazy from common.features.volumes.rules import VOLUMES_PROGRESS_REASONS as VOLUMES_PROGRESS_REASONS
lazy from common.features.volumes.rules import update_pvcs as update_pvcs
lazy from common.workload.full_volumes import OUT_OF_SPACE as OUT_OF_SPACE
lazy from common.workload.full_volumes import VOLUME_FULL as VOLUME_FULL
lazy from common.workload.full_volumes import full_volume_message as full_volume_message
lazy from common.workload.local_volumes import find_volume_nodes as find_volume_nodes
lazy from common.workload.move_record import Move as Move
lazy from common.workload.move_record import moves_annotation as moves_annotation
lazy from common.workload.move_record import recorded_moves as recorded_moves
lazy from common.workload.pvc import observe_pvc as observe_pvc
lazy from common.workload.pvc_annotations import annotate_pvc as annotate_pvc
lazy from common.workload.volume_spec import VolumeSpec as VolumeSpec
lazy from common.workload.volume_spec import created_for as created_for
lazy from common.workload.volume_spec import created_for_annotation as created_for_annotation
lazy from common.workload.volume_spec import new_pvc_spec as new_pvc_spec

# isort: split
# Supporting types
lazy from common.features.volumes.expansion import Volume as Volume
lazy from common.workload.local_volumes import NodeHealth as NodeHealth
lazy from common.workload.local_volumes import VolumeNodes as VolumeNodes
