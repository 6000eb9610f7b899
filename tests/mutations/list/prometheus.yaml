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
