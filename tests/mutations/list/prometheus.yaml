- name: All shards restart at once
  edits:
  - file: prom_operator/server/rollout/rules.py
    before: waiting = changing - down - (set() if rolling else {first})
    after: waiting = set()
  caught_by: tests/unit/prom_operator/server/rollout/test_rules.py::test_shards_restart_one_at_a_time

- name: Relabeling a copy deletes its PVCs
  edits:
  - file: prom_operator/server/rollout/rules.py
    before: 'if shard.deletes_pvcs and shard.claim_templates:'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/server/rollout/test_rules.py::test_a_server_becomes_a_copy_only_if_its_pvcs_outlive_its_stateful_set[Delete-WouldDeleteVolumes]

- name: A rollout restarts the last live replica
  edits:
  - file: prom_operator/server/rollout/last_replica.py
    before: 'if ready.isdisjoint(others) or warming_up:'
    after: 'if warming_up:'
  caught_by: tests/unit/prom_operator/server/rollout/test_last_replica.py::test_the_last_live_replica_keeps_running_without_a_warm_up_too

- name: A retained shard is deleted before its period has passed
  edits:
  - file: prom_operator/server/workload/shard_retention.py
    before: 'elif observed.now >= since + period and not observed.edit_rejected:'
    after: 'elif not observed.edit_rejected:'
  caught_by: tests/unit/prom_operator/server/workload/test_shard_retention.py::test_the_shard_is_deleted_when_its_period_has_passed

- name: A retained shard is deleted while an edit is rejected
  edits:
  - file: prom_operator/server/workload/shard_retention.py
    before: 'elif observed.now >= since + period and not observed.edit_rejected:'
    after: 'elif observed.now >= since + period:'
  caught_by: tests/unit/prom_operator/server/workload/test_shard_retention.py::test_the_shard_stays_while_an_edit_that_may_keep_it_is_rejected[edit1-False]

- name: A StatefulSet changes while its PVC is terminating
  edits:
  - file: prom_operator/server/guard.py
    before: 'if stateful_set_of(step) in observed.blocked_stateful_sets:'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/server/volumes/test_rules_terminating.py::test_stateful_set_with_a_terminating_pvc_is_not_changed[template-Prometheus]

- name: A started rollout goes on while a PVC is terminating
  edits:
  - file: prom_operator/server/guard.py
    before: pause_blocked_rollouts(observed),
    after: None,
  caught_by: tests/unit/prom_operator/server/volumes/test_rules_terminating.py::test_a_rollout_is_paused_once_and_resumed_where_it_was[Prometheus]

- name: Hibernation stops the pods under a snapshot that has just started
  edits:
  - file: common/features/hibernation/steps.py
    before: None if operation is None or operation.started else Admission(cluster, operation)
    after: None
  caught_by: tests/unit/prom_operator/server/operations/test_admission.py::test_a_snapshot_that_starts_after_the_plan_stops_its_steps[hibernate]

- name: A move deletes the old PVC without copying its data
  edits:
  - file: prom_operator/server/volumes/moves.py
    before: return stopping or _run(observed, move, "copy") or _record(
    after: return stopping or _record(
  caught_by: tests/conformance/prom/test_moves.py::test_the_replicas_of_all_shards_move_one_at_a_time

- name: A move deletes the old PVC although the server has run on it again
  edits:
  - file: prom_operator/server/volumes/moves.py
    before: 'if stopping or not _is_desired(observed, move):'
    after: 'if not _is_desired(observed, move):'
  caught_by: tests/conformance/prom/test_move_failures.py::test_a_copy_is_discarded_if_something_else_starts_the_pod[Copied]

- name: A move deletes the staging PVC before the server has loaded its data
  edits:
  - file: prom_operator/server/volumes/moves.py
    before: 'if expected and pod not in _ready_pods(observed):'
    after: 'if False:'
  caught_by: tests/conformance/prom/test_moves.py::test_hibernation_waits_for_the_replica_in_progress[Copying]

- name: A move accepts a damaged copy of a file
  edits:
  - file: prom_operator/server/volumes/jobs.py
    before: 'if hashlib.file_digest(reader, "sha256").digest() != digest.digest():'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/server/volumes/test_jobs.py::test_a_corrupt_copy_is_detected

- name: A restore overwrites a volume that has data
  edits:
  - file: prom_operator/restore/jobs/volume.py
    before: 'if found and not (is_marked and self._has_only_restored_files()):'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/restore/jobs/test_volume.py::test_another_restore_replaces_the_data_only_on_request_and_before_a_server_has_run

- name: A schedule that arrives late is not searched
  edits:
  - file: prom_operator/restore/backfill_rules.py
    before: 'return observed.initial_restore.has_later_schedule'
    after: 'return False'
  caught_by: tests/conformance/prom/test_late_schedule.py::test_schedule_with_the_history_arrives_hours_after_another

- name: A plain restore takes only the snapshot from after the loss
  edits:
  - file: prom_operator/backup/jobs/listing.py
    before: 'if request.select != LATEST or not selected:'
    after: 'if True:'
  caught_by: tests/unit/prom_operator/restore/jobs/test_sources.py::test_plain_restore_brings_back_the_history_from_before_the_loss

- name: A damaged block file is restored
  edits:
  - file: prom_operator/backup/jobs/blocks/store.py
    before: 'if hashed.sha256 != file.sha256:'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/backup/jobs/blocks/test_verify.py::test_damaged_file_fails_exactly_the_snapshots_that_share_it[flip_byte]

- name: A damaged archive is restored
  edits:
  - file: prom_operator/restore/jobs/download.py
    before: 'if stream.sha256 != manifest.sha256:'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/restore/jobs/test_sources.py::test_damaged_snapshot_is_named_and_fails_a_drill[False-Archive]

- name: Retention deletes the blocks that a running Job holds
  edits:
  - file: prom_operator/backup/jobs/blocks/collect.py
    before: '(("", float("inf")), (HOLD_SUFFIX, HOLD_SECONDS)):'
    after: '(("", float("inf")),):'
  caught_by: tests/unit/prom_operator/backup/jobs/blocks/test_collect.py::test_hold_protects_the_blocks_until_it_expires_even_without_its_index

- name: A copy scrapes and alerts with the configuration of its original
  edits:
  - file: prom_operator/rehearsal/copy_objects.py
    before: '"args": [f"{_CONFIG_FLAG}={_DIRECTORY}/{_FILE}", *_without_config_file(server.get("args") or ())],'
    after: '"args": list(server.get("args") or ()),'
  caught_by: tests/unit/prom_operator/rehearsal/test_copy_objects.py::test_replaced_arguments_cannot_name_another_configuration[own0]

- name: An upgrade that silences a rule is not held
  edits:
  - file: prom_operator/prometheus/upgrade.py
    before: 'if observed.is_accepted or observed.unread:'
    after: 'if True:'
  caught_by: tests/unit/prom_operator/prometheus/test_upgrade.py::test_a_held_upgrade_keeps_the_last_accepted_spec_in_effect

- name: A rollout continues after its first pod has lost targets
  edits:
  - file: prom_operator/server/comparison/rules.py
    before: 'elif result is None or result.losses:'
    after: 'elif result is None:'
  caught_by: tests/unit/prom_operator/server/comparison/test_rules.py::test_a_loss_keeps_the_partition

- name: The location of a deleted PrometheusSnapshot is forgotten
  edits:
  - file: common/features/backups/locations/observe.py
    before: 'server.inherited_by(meta.name) if server else ()'
    after: '()'
  caught_by: tests/conformance/prom/test_history.py::test_the_backups_of_a_replaced_schedule_are_listed_until_they_have_expired

- name: A schedule expires the backups of a PrometheusSnapshot that is back
  edits:
  - file: common/features/backups/locations/history.py
    before: 'return *self.schedules, *self.siblings'
    after: 'return tuple(self.schedules)'
  caught_by: tests/conformance/prom/test_history.py::test_a_remaining_schedule_has_the_location_only_until_the_deleted_one_is_back

- name: A PrometheusSnapshot with a long name has no history
  edits:
  - file: common/features/backups/location_records.py
    before: 'location.schedule | {"name": "unnamed"}'
    after: 'location.schedule'
  caught_by: tests/conformance/prom/test_history.py::test_the_backups_of_a_replaced_schedule_are_listed_until_they_have_expired

- name: A suspended PrometheusSnapshot replaces the required schedule
  edits:
  - file: common/features/classes/observe_schedules.py
    before: 'if generated != of_class and not _protects(generated, cluster, world):'
    after: 'if False:'
  caught_by: tests/conformance/classes/test_data_loss_gate.py::test_an_own_resource_replaces_the_required_schedule_only_while_it_runs

- name: The required schedule of a Prometheus stays suspended
  edits:
  - file: common/features/classes/observe_schedules.py
    before: '{"suspend": False} | fields'
    after: 'fields'
  caught_by: tests/conformance/classes/test_data_loss_gate.py::test_the_required_schedule_is_resumed_when_someone_suspends_it

- name: A backfill drops the restored samples in the head
  edits:
  - file: prom_operator/restore/jobs/restore.py
    before: 'if request.head_of is not None:'
    after: 'if False:'
  caught_by: tests/unit/prom_operator/restore/jobs/test_backfill.py::test_the_blocks_get_the_samples_that_the_running_server_would_discard

- name: A backfill that fails halfway drops a part of the head
  edits:
  - file: prom_operator/restore/jobs/backfill.py
    before: 'if min(block.max_time, end) > head_start]'
    after: 'if False]'
  caught_by: tests/unit/prom_operator/restore/jobs/test_backfill.py::test_an_attempt_that_fails_halfway_replaces_only_the_oldest_part_of_the_head
