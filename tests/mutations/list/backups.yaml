- name: An unreadable bucket counts as empty
  edits:
  - file: common/features/backups/lineage/decision.py
    before: return Decision(action=Action.WAIT, unreadable=unreadable)
    after: return Decision(action=Action.START_EMPTY)
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_unreadable_destination_is_not_taken_for_an_empty_one

- name: A cluster starts empty although unusable backups exist
  edits:
  - file: common/features/backups/lineage/decision.py
    before: 'if lineage.backups:'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_successor_with_only_corrupt_backups_is_named

- name: A source that stayed in Git wins over the history that it began
  edits:
  - file: common/features/backups/lineage/request.py
    before: 'if any(map(request.has_started, ancestries)):'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/lineage/test_request.py::test_seed_applies_until_it_has_led_to_a_backup[own history]

- name: A recovery takes the data from before a start over
  edits:
  - file: common/features/backups/lineage/decision.py
    before: ' if not lineage.is_abandoned(tip)]'
    after: ']'
  caught_by: tests/unit/common/features/backups/lineage/test_request.py::test_start_over_gives_up_the_earlier_branches[True-request_0]

- name: One of two diverged branches is restored without asking
  edits:
  - file: common/features/backups/lineage/decision.py
    before: if diverged or promotion is not None else decision
    after: if promotion is not None else decision
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_user_chooses_between_branches_that_both_have_writes

- name: A superseded cluster comes back beside its promoted standby
  edits:
  - file: common/features/backups/lineage/decision.py
    before: if diverged or promotion is not None else decision
    after: if diverged else decision
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_superseded_primary_waits_unless_the_user_overrules_the_promotion

- name: A standby is promoted although the branches diverged
  edits:
  - file: common/features/backups/lineage/decision.py
    before: in_doubt = intent.promote and diverged
    after: in_doubt = False
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_standby_names_its_own_backup_if_the_primary_has_writes_too[True-Action.WAIT]

- name: A recovery takes backups that an ancestor stored after the fork
  edits:
  - file: common/features/backups/lineage/decision.py
    before: return is_own and in_time and
    after: return is_own and
  caught_by: tests/unit/common/features/backups/lineage/test_decision.py::test_recovery_takes_no_part_that_an_ancestor_stored_after_the_fork

- name: A cluster of another name writes to the prefix
  edits:
  - file: common/features/backups/lineage/ownership.py
    before: 'if str(owner) != str(marker):'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/lineage/test_store.py::test_copy_or_namesake_with_other_data_changes_nothing[writer0]

- name: An unrelated cluster of the same name takes over the prefix
  edits:
  - file: common/features/backups/lineage/ownership.py
    before: if (is_related or starts_over) and restored >= lineage.restored_at(theirs) else None
    after: if restored >= lineage.restored_at(theirs) else None
  caught_by: tests/unit/common/features/backups/lineage/test_store.py::test_copy_or_namesake_with_other_data_changes_nothing[writer1]

- name: Data that a backup failed to save counts as deleted
  edits:
  - file: common/features/backups/coverage.py
    before: return in_scope(name, scope) and name not in missing
    after: return in_scope(name, scope)
  caught_by: tests/unit/common/features/backups/test_coverage.py::test_only_a_backup_that_would_have_an_index_shows_its_deletion

- name: Retention deletes the only backup of some data
  edits:
  - file: common/features/backups/coverage.py
    before: piece.backup.taken > released_until]
    after: False]
  caught_by: tests/unit/common/features/backups/test_coverage.py::test_annotation_in_the_warning_releases_the_backup

- name: A new cluster has no backup until its schedule is due
  edits:
  - file: common/features/backups/schedules/first_snapshot.py
    before: 'if stored.newest_time and epoch(stored.newest_time) >= data_since:'
    after: 'if True:'
  caught_by: tests/conformance/test_first_snapshot.py::test_a_new_cluster_and_each_new_location_get_one_snapshot_at_once[Etcd]

- name: The snapshots of a former destination count for the new one
  edits:
  - file: common/features/backups/schedules/schedule_status.py
    before: 'if location == status.location or (is_unchanged and not location):'
    after: 'if True:'
  caught_by: tests/unit/common/features/backups/schedules/test_schedule_status.py::test_the_snapshots_of_a_former_destination_do_not_count[edit0]

- name: A cluster forgets its backups when a schedule gets another destination
  edits:
  - file: common/features/backups/locations/history.py
    before: return replace(status, state="Outgoing", checked_time="")
    after: return None
  caught_by: tests/conformance/test_locations.py::test_backups_continue_in_the_former_location_until_the_new_one_has_one[Cache]

- name: A new location takes over before it holds a backup
  edits:
  - file: common/features/backups/locations/history.py
    before: if location.replaced_until or is_renamed or
    after: if True or
  caught_by: tests/unit/common/features/backups/locations/test_history.py::test_a_removed_schedule_waits_for_every_other_one

- name: The retention of a former location deletes the backups of another cluster
  edits:
  - file: common/features/backups/programs/expiry.py
    before: if lineage.is_same(Owner(uid=uid), one.writer)]
    after: if True]
  caught_by: tests/unit/common/features/backups/programs/test_expiry.py::test_only_what_the_schedule_stored_expires_and_the_rest_is_remembered[etcd]

- name: Retention deletes the newest backup
  edits:
  - file: common/features/backups/retention.py
    before: if index > 0
    after: if index >= 0
  caught_by: tests/unit/common/features/backups/test_retention.py::test_newest_snapshot_never_expires

- name: Retention deletes one backup more than the spec allows
  edits:
  - file: common/features/backups/retention.py
    before: index >= count)
    after: index >= count - 1)
  caught_by: tests/unit/common/features/backups/test_retention.py::test_as_many_snapshots_are_kept_as_the_count_allows

- name: A running Job deletes backups that the spec now retains
  edits:
  - file: common/control/retention/act.py
    before: await self._stop_jobs(key, resource, retained)
    after: pass
  caught_by: tests/unit/common/control/retention/test_act.py::test_only_a_running_job_with_a_lower_limit_is_stopped

- name: The copy of a stopped source loses its history
  edits:
  - file: common/features/backups/programs/copy_retention.py
    before: min(good[0].taken, now))
    after: now)
  caught_by: tests/unit/common/features/backups/programs/test_copying.py::test_retention_is_per_schedule_and_what_it_expired_is_not_copied_again[limit1]

- name: A copy keeps only empty backups
  edits:
  - file: common/features/backups/programs/copy_retention.py
    before: needed.add(next((one for one in good if not one.empty), good[0]).key)
    after: pass
  caught_by: tests/unit/common/features/backups/programs/test_copy_retention.py::test_empty_snapshots_do_not_displace_the_last_one_with_data

- name: A backup with a wrong checksum passes as intact
  edits:
  - file: common/features/backups/programs/verification.py
    before: 'if manifest is not None and hashed.sha256 != manifest.sha256:'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/programs/test_verification.py::test_a_changed_or_empty_snapshot_cannot_be_read[data-date-ChecksumMismatch]

- name: An empty file passes as a backup
  edits:
  - file: common/features/backups/programs/verification.py
    before: 'if not hashed.size:'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/programs/test_verification.py::test_a_changed_or_empty_snapshot_cannot_be_read[--SnapshotEmpty]

- name: Backups are stored in plaintext if the Secret lacks its key
  edits:
  - file: common/storage/streams/encryption.py
    before: 'if not current:'
    after: 'if False:'
  caught_by: tests/unit/common/storage/streams/test_encryption.py::test_a_secret_without_the_current_key_does_not_turn_encryption_off

- name: A reverted test of a promotion supersedes the primary
  edits:
  - file: etcd_operator/standby/promotion.py
    before: 'return notice.branch is None or ancestry.last_promotion >= notice.branch.ancestry.time'
    after: 'return True'
  caught_by: tests/conformance/etcd/test_promotion_tests.py::test_primary_recovers_after_a_test_whose_edits_were_reverted

- name: A copy does not get the class of its original
  edits:
  - file: common/features/backups/one_time/restore.py
    before: 'if copy.class_origin:'
    after: 'if False:'
  caught_by: tests/conformance/classes/test_copies.py::test_a_replacement_backs_up_in_its_own_folder_with_its_own_credentials

- name: Pruning deletes the backups of a cluster that exists
  edits:
  - file: common/features/backups/pruning/rules.py
    before: for uid in sorted(cluster) if uid in usage.living)
    after: for uid in ())
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_cluster_of_any_namespace_and_application_keeps_its_backups

- name: Pruning does not wait for the living cluster's first backup
  edits:
  - file: common/features/backups/pruning/rules.py
    before: ' or _unprotected(history, usage, request)'
    after: ''
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_nothing_is_deleted_until_the_living_cluster_has_a_backup_here

- name: Pruning deletes the backups of a cluster that has just written
  edits:
  - file: common/features/backups/pruning/rules.py
    before: '> request.quiet_since:'
    after: '< 0:'
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_recent_write_keeps_all_backups_even_of_an_abandoned_cluster

- name: Pruning deletes the backups of a cluster in another Kubernetes cluster
  edits:
  - file: common/features/backups/pruning/rules.py
    before: 'if not history.ran_only_here(cluster):'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_cluster_that_may_run_elsewhere_stays_until_it_is_abandoned

- name: Pruning deletes the history of a cluster that is about to be recovered
  edits:
  - file: common/features/backups/pruning/rules.py
    before: 'if cluster in history.tips or not forks:'
    after: 'if False:'
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_deleted_cluster_can_be_recovered_until_it_is_abandoned

- name: Pruning deletes data that the successor never got
  edits:
  - file: common/features/backups/pruning/rules.py
    before: not any(_includes(fork, latest) for fork in forks)
    after: 'False'
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_data_that_the_successor_did_not_get_stays

- name: Pruning deletes what a partial recovery has skipped
  edits:
  - file: common/features/backups/pruning/rules.py
    before: 'reasons = _with_last_copies(reasons, history, cluster)'
    after: 'pass'
  caught_by: tests/unit/common/features/backups/pruning/test_inheritance.py::test_an_index_that_was_not_restored_stays_until_it_is_abandoned

- name: Pruning deletes a partial snapshot with the last copy of an index
  edits:
  - file: common/features/backups/pruning/recoveries.py
    before: and _may_be_last_copy(backup, complete)
    after: and False
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_partial_snapshot_stays_while_it_may_have_the_last_copy_of_an_index

- name: Pruning changes which branch a recovery takes
  edits:
  - file: common/features/backups/pruning/rules.py
    before: if all(recovery.survives(
    after: if True or all(recovery.survives(
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_backup_stays_if_the_choice_of_a_branch_leads_through_it

- name: Pruning deletes the snapshots of a timeline that stays
  edits:
  - file: common/features/backups/pruning/rules.py
    before: reasons = _with_whole_timelines(reasons)
    after: pass
  caught_by: tests/unit/common/features/backups/pruning/test_rules.py::test_a_timeline_and_its_snapshots_stay_or_go_together

- name: Pruning deletes although the destination has changed since the preview
  edits:
  - file: common/features/backups/programs/pruning.py
    before: 'owners_digest(self._items, items) != expected or '
    after: ''
  caught_by: tests/unit/common/features/backups/programs/test_pruning.py::test_nothing_is_deleted_after_a_change_since_the_survey

- name: Pruning deletes although the successor's backup is gone
  edits:
  - file: common/features/backups/programs/pruning.py
    before: ' or not complete.issuperset(needed)'
    after: ''
  caught_by: tests/unit/common/features/backups/programs/test_pruning.py::test_nothing_is_deleted_after_a_change_since_the_survey

- name: Pruning hides the lineage records of an emptied folder
  edits:
  - file: common/features/backups/programs/pruning.py
    before: self._preserve_lineage(items)
    after: pass
  caught_by: tests/unit/es_operator/backup/jobs/test_pruning.py::test_the_records_of_a_deleted_repository_still_link_its_ancestors

- name: Pruning goes on although a kind could not be listed
  edits:
  - file: common/cli/backup/usage.py
    before: 'if cached.forbidden:'
    after: 'if False:'
  caught_by: tests/unit/common/cli/backup/test_usage.py::test_a_kind_that_may_not_be_listed_stops_everything

- name: Pruning deletes a repository with snapshots that triad did not take
  edits:
  - file: es_operator/backup/jobs/pruning.py
    before: if foreign else ""
    after: if False else ""
  caught_by: tests/unit/es_operator/backup/jobs/test_pruning.py::test_the_records_of_a_deleted_repository_still_link_its_ancestors

- name: Backups that would be lost with the cluster limit its reported loss
  edits:
  - file: common/features/recoverability/sources.py
    before: 'if schedule.newest_time and schedule.name not in at_risk]'
    after: 'if schedule.newest_time]'
  caught_by: tests/unit/common/features/recoverability/test_assessment.py::test_backups_that_would_be_lost_with_the_cluster_do_not_count

- name: A snapshot of some indices counts as one of all
  edits:
  - file: common/features/recoverability/sources.py
    before: 'if not (schedule.omits or schedule.lacks)]'
    after: 'if True]'
  caught_by: tests/unit/common/features/recoverability/test_assessment.py::test_a_newer_snapshot_of_a_part_does_not_replace_a_whole_one

- name: The lag in an outdated status confirms a recovery objective
  edits:
  - file: common/features/recoverability/loss.py
    before: 'keeps_up = is_current and health'
    after: 'keeps_up = health'
  caught_by: tests/unit/common/features/recoverability/test_objectives.py::test_a_lag_that_nobody_keeps_up_to_date_is_neither_met_nor_missed

- name: The best shard decides the reported loss
  edits:
  - file: common/features/recoverability/loss.py
    before: 'worst = min(losses'
    after: 'worst = max(losses'
  caught_by: tests/unit/common/features/recoverability/test_assessment.py::test_the_worst_shard_counts

- name: An incomplete drill meets a recovery objective
  edits:
  - file: common/features/recoverability/objectives.py
    before: 'unchecked or loss.omitted:'
    after: 'loss.omitted:'
  caught_by: tests/unit/common/features/recoverability/test_objectives.py::test_loss_restore_time_and_proof_age

- name: An objective is met although a recovery may fail
  edits:
  - file: common/features/recoverability/objectives.py
    before: 'if outcome.result == "Met" and assessment.doubt:'
    after: 'if False:'
  caught_by: tests/unit/common/features/recoverability/test_doubts.py::test_a_recovery_waits_for_every_destination

- name: A drill of a former destination proves the new one
  edits:
  - file: common/features/recoverability/proof.py
    before: 'since = epoch(max(evidence.location_times(shard)))'
    after: 'since = 0.0'
  caught_by: tests/unit/common/features/recoverability/test_doubts.py::test_a_restore_that_started_before_the_destination_was_edited_proves_nothing

- name: An unprotected cluster passes the report
  edits:
  - file: common/cli/report/entries.py
    before: 'passes=not lacks_backup and all('
    after: 'passes=all('
  caught_by: tests/unit/common/cli/report/test_collect.py::test_an_unprotected_cluster_fails_unless_it_needs_no_backup

- name: Only an administrator sees whether the operator runs
  edits:
  - file: common/cli/report/freshness.py
    before: 'if (state := self._leases.state(cluster)) != "NotChecked":'
    after: 'if (state := self._leases.state(cluster)) is None:'
  caught_by: tests/unit/common/cli/report/test_collect.py::test_a_team_that_may_read_only_the_lease_gets_the_report_of_an_administrator

- name: An objective is met while the operator is down
  edits:
  - file: common/cli/report/entries.py
    before: '[_unconfirmed(verdict) for'
    after: '[verdict for'
  caught_by: tests/unit/common/cli/report/test_collect.py::test_nothing_is_met_while_the_operator_is_down

- name: The report's page takes a message for markup
  edits:
  - file: common/cli/report/page.py
    before: 'autoescape=True'
    after: 'autoescape=False'
  caught_by: tests/unit/common/cli/report/test_page.py::test_messages_are_text

- name: A class gives all namespaces one destination
  edits:
  - file: common/features/classes/backups/defaults.py
    before: 'if destination and not destination.get("volume"):'
    after: 'if False:'
  caught_by: tests/unit/common/features/classes/backups/test_defaults.py::test_an_invalid_class

- name: Two namespaces get the same encryption key
  edits:
  - file: common/features/classes/backups/keys.py
    before: _PURPOSE.format(namespace)
    after: _PURPOSE
  caught_by: tests/unit/common/features/classes/backups/test_keys.py::test_only_its_namespace_and_the_root_key_decrypt_a_backup

- name: A key is dropped when its root key is replaced
  edits:
  - file: common/features/classes/backups/keys.py
    before: kept = _identities(existing.values()) | derivable
    after: kept = derivable
  caught_by: tests/unit/common/features/classes/backups/test_keys.py::test_a_key_whose_root_was_replaced_is_kept_and_reported

- name: The credentials for team-a reach team-ab
  edits:
  - file: common/storage/backends/s3_policy.py
    before: f"{arn}/{folder}/*"
    after: f"{arn}/{folder}*"
  caught_by: tests/unit/common/storage/backends/test_s3_policy.py::test_the_resources_are_in_the_partition_of_the_role

- name: A new Prometheus starts before the schedules of its class are searched
  edits:
  - file: prom_operator/prometheus/observe.py
    before: existing | dict(scheduled.pending())
    after: existing
  caught_by: tests/unit/prom_operator/backup/test_class_schedules.py::test_a_new_server_searches_the_destination_before_its_schedule_exists

- name: A refresh replaces data that did not begin as the clone
  edits:
  - file: common/features/backups/recovery/refresh.py
    before: ancestry is None or not request.has_started(ancestry)
    after: ancestry is None
  caught_by: tests/unit/common/features/backups/recovery/test_refresh.py::test_only_data_that_began_as_this_clone_is_replaced

- name: A refresh restores what an earlier one has selected
  edits:
  - file: common/features/backups/recovery/refresh.py
    before: was_postponed or 0 < job.ended < due
    after: was_postponed
  caught_by: tests/unit/common/features/backups/recovery/test_refresh.py::test_the_result_of_an_earlier_refresh_is_not_used

- name: A cluster stays green until its next snapshot, although its backups are gone
  edits:
  - file: common/features/backups/schedules/readability.py
    before: 'elif snapshots.locations.runs:'
    after: 'elif False:'
  caught_by: tests/conformance/test_storage_checks.py::test_revoked_credentials_and_deleted_backups_end_the_green_verdict[Etcd]

- name: An older snapshot passes the check of the newest
  edits:
  - file: common/features/backups/programs/storage_check.py
    before: 'is_in_series and is_recent and'
    after: 'is_in_series and'
  caught_by: tests/unit/common/features/backups/programs/test_storage_check.py::test_the_newest_snapshot_or_a_later_one_must_exist[etcd]

- name: A cluster that has left out a branch is green
  edits:
  - file: common/features/recoverability/assessment.py
    before: 'search.reason in (LEFT_OUT, SELECTED):'
    after: 'False:'
  caught_by: tests/unit/common/features/recoverability/test_doubts.py::test_a_recovery_leaves_out_again_what_the_cluster_did_not_get[BackupsLeftOut]

- name: The plan passes a class with another root key
  edits:
  - file: common/cli/preview/root_keys.py
    before: 'encryption_keys(needed).decrypting <= available:'
    after: 'True:'
  caught_by: tests/conformance/classes/test_root_key_gate.py::test_another_root_key_must_have_the_earlier_ones[etcd]

- name: The plan passes a move without the consent of its source
  edits:
  - file: common/cli/preview/renames.py
    before: 'if not _may_read(old, new, source):'

    before: 'if succession.obstacle:'
    after: 'if False:'
  caught_by: tests/conformance/test_renamed_manifests.py::test_a_move_out_of_the_folder_of_a_class_needs_the_consent_that_is_applied[etcd]

- name: The plan passes a rename whose predecessor has no backup
  edits:
  - file: common/cli/preview/renames.py
    before: 'return _with_loss(new, old, why) if is_live else new'
    after: 'return new'
  caught_by: tests/conformance/test_renamed_manifests.py::test_a_predecessor_without_a_backup_is_still_data_loss[etcd]

- name: The plan passes a rename whose backup is old
  edits:
  - file: common/cli/preview/renames.py
    before: 'succession.loss.seconds <= RECENT_SECONDS'
    after: 'True'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_rename_needs_a_recent_backup_and_the_advised_snapshot_is_one[etcd]

- name: The plan does not say that a successor searches elsewhere
  edits:
  - file: common/cli/preview/succession.py
    before: 'if obstacle := _searches_elsewhere(old, predecessor, searched, new.namespace, before):'
    after: 'if obstacle := "":'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_successor_must_search_where_the_backups_are[etcd]

- name: The plan passes a move whose consent is not recorded
  edits:
  - file: common/cli/preview/succession.py
    before: 'if sharing_sentence(readers) not in'
    after: 'if False and sharing_sentence(readers) not in'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_move_needs_recorded_consent_and_read_only_credentials[etcd]

- name: The plan passes a move without read-only credentials
  edits:
  - file: common/cli/preview/succession.py
    before: 'if place.namespace_secrets is None:'
    after: 'if True:'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_move_needs_recorded_consent_and_read_only_credentials[etcd]

- name: The plan passes a rename onto retained PVCs
  edits:
  - file: common/cli/preview/succession.py
    before: 'if search.inherits_data and'
    after: 'if False and'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_retained_pvcs_of_the_new_name_win_over_the_predecessor[etcd]

- name: An override of a renamed schedule is reported at an index of the merged list
  edits:
  - file: common/resources/decode.py
    before: 'if problem is not None and unmatched is not None:'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_class_renames_a_schedule_that_the_cluster_overrides[etcd]

- name: The plan passes a retirement that lets backups expire
  edits:
  - file: common/cli/preview/retirements.py
    before: 'if _period_seconds(retirement) < _period_seconds(previous):'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_planned_renames.py::test_retirement_is_data_loss_if_its_period_is_new_or_shorter[etcd-class]

- name: The next cluster with a retired name recovers the retired backups
  edits:
  - file: common/features/backups/retirement/selection.py
    before: 'if not records:'
    after: 'if True:'
  caught_by: tests/unit/common/features/backups/programs/test_retirement.py::test_only_the_cluster_that_existed_is_hidden_and_deleted

- name: A retirement names a cluster that was created later
  edits:
  - file: common/features/backups/retirement/selection.py
    before: 'return (uids - {""} or uids) <= existed'
    after: 'return True'
  caught_by: tests/unit/common/features/backups/programs/test_retirement.py::test_only_the_cluster_that_existed_is_hidden_and_deleted

- name: The next owner of a name withdraws the retirement of the earlier one
  edits:
  - file: common/features/backups/retirement/records.py
    before: 'if uid in one.uids and not one.withdrawn'
    after: 'if not one.withdrawn'
  caught_by: tests/unit/common/features/backups/programs/test_retirement.py::test_only_the_marked_cluster_withdraws_its_retirement

- name: The handover of a class's folders counts as a test
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "ancestry.remote_parent and not is_handed_over"
    after: "ancestry.remote_parent"
  caught_by: tests/conformance/recoverable/test_moves.py::test_handover_of_a_class_is_no_test[sdk]

- name: The report is green after a move that may be a test
  edits:
  - file: common/features/backups/recovery/unused_request.py
    before: " or _unconfirmed_move(search)"
    after: ""
  caught_by: tests/conformance/recoverable/test_moves.py::test_report_asks_for_the_branch_which_then_stays_in_git[sdk]

- name: The recovery of a long test vouches for it everywhere
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "and not unconfirmed,"
    after: "and not originals,"
  caught_by: tests/unit/common/features/backups/lineage/test_site.py::test_recovery_of_a_long_test_does_not_vouch_for_it_elsewhere

- name: A branch in Git undoes a later start over
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "last_stored < min(starts, default=0.0)"
    after: "False"
  caught_by: tests/conformance/recoverable/test_moves.py::test_report_asks_for_the_branch_which_then_stays_in_git[sdk]

- name: A cluster whose restore recorded no request accepts any source
  edits:
  - file: common/features/backups/recovery/carried_out.py
    before: "request=first_request(search, origin)"
    after: "request=None"
  caught_by: tests/conformance/etcd/test_restore_from.py::test_cluster_whose_restore_recorded_no_request_reports_another_source

- name: A restore in Git runs again after a loss
  edits:
  - file: common/control/reporting/one_shot.py
    before: "_digest(resource) in CarriedOut.of(cluster.metadata).inherited"
    after: "False"
  caught_by: tests/conformance/es/test_initial_restore.py::test_restore_in_place_that_stayed_in_git_neither_runs_again_nor_keeps_the_cluster_closed

- name: The retry of a restore with a template drops its rename
  edits:
  - file: es_operator/restore/controller.py
    before: "rename=spec.rename,"
    after: "rename=None,"
  caught_by: tests/conformance/es/test_initial_restore.py::test_retry_of_a_restore_with_a_template_renames_too

- name: A clone under the former name takes over the recovery
  edits:
  - file: common/features/backups/lineage/decision.py
    before: " and not is_clone(lineage.last_ancestry(one))"
    after: ""
  caught_by: tests/unit/common/features/backups/lineage/test_request.py::test_history_follows_a_rename

- name: A repeated rename restores its first attempt
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "return chosen not in cluster and not all("
    after: "return False and not all("
  caught_by: tests/unit/common/features/backups/lineage/test_request.py::test_a_second_attempt_at_a_rename_asks_which_history_went_on

- name: A mistyped predecessor leads to an earlier namesake
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "if predecessor.exists or newest is None:"
    after: "if newest is None:\n        return _recover(intent, lineage, both, now)\n    if predecessor.exists:"
  caught_by: tests/unit/common/features/backups/lineage/test_request.py::test_history_follows_a_rename

- name: The plan calls the refresh of a Prometheus a data loss
  edits:
  - file: common/cli/preview/refresh.py
    before: 'if only_adds:'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_refresh.py::test_the_plan_calls_a_new_schedule_a_data_loss_unless_a_refresh_only_adds[prom]

- name: A Secret that is removed with its schedule is only a note
  edits:
  - file: common/cli/preview/deletion.py
    before: left = change.left_schedules(cluster, world)
    after: left = []
  caught_by: tests/conformance/test_removed_manifests.py::test_the_secret_of_a_location_that_the_same_change_leaves_is_data_loss[etcd]

- name: A move that deletes its Namespace is data loss
  edits:
  - file: common/cli/preview/renames.py
    before: (NAMESPACE.kind, "", old.namespace)
    after: named
  caught_by: tests/conformance/test_renamed_manifests.py::test_a_move_may_delete_the_namespace_but_not_the_other_clusters_in_it[etcd]

- name: A failed check of the storage raises no alert
  edits:
  - file: common/features/backups/schedules/rules.py
    before: ' or check_finding(snapshots, s)'
    after: ''
  caught_by: tests/conformance/test_storage_checks.py::test_revoked_credentials_and_deleted_backups_end_the_green_verdict[Etcd]

- name: A clone that is down reports a refresh in progress
  edits:
  - file: etcd_operator/restore/refresh.py
    before: 'if active.stage == "Restoring" and has_failed and not observed.has_quorum:'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_refresh.py::test_members_that_download_after_they_have_stopped_name_a_remedy_that_works[withdrawal-emptyDir-etcd]

- name: A clone without TLS keeps the root password of its source
  edits:
  - file: etcd_operator/restore/auth.py
    before: replace(reset, enable=True, root_password=observed.auth.login)
    after: replace(reset, keep=(ROOT,))
  caught_by: tests/unit/etcd_operator/restore/test_auth.py::test_the_pods_get_the_password_with_which_the_operator_logs_in[False]

- name: A revived Elasticsearch cluster stays retired
  edits:
  - file: common/features/backups/retirement/selection.py
    before: '(early - _recreated_later(record, branches))'
    after: 'early'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_a_cluster_on_retained_pvcs_is_no_longer_retired[es]

- name: A revived cluster is listed as gone
  edits:
  - file: common/features/classes/survey/destinations.py
    before: 'if not is_continued(one, branches)'
    after: 'if True'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_a_cluster_on_retained_pvcs_is_no_longer_retired[sdk]

- name: A restore in Git brings retired data back
  edits:
  - file: common/features/backups/retirement/selection.py
    before: 'if branch.ancestry.restores and is_retired(branch)'
    after: 'if False'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_a_restore_in_git_does_not_bring_retired_data_back[etcd]

- name: A successor does not get the backups of a retired predecessor
  edits:
  - file: common/features/backups/programs/list_program.py
    before: 'if options.predecessor:'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_one_commit_renames_a_cluster_and_retires_its_old_name

- name: Backups expire before a successor in another namespace has its own
  edits:
  - file: common/features/classes/survey/destinations.py
    before: 'if _succeeds(cluster, grant):'
    after: 'if cluster.metadata.namespace == grant.namespace and _succeeds(cluster, grant):'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_nothing_expires_while_a_successor_in_another_namespace_has_no_backup[etcd]

- name: The next team inherits the consent for a retired one
  edits:
  - file: common/features/classes/backups/retirement.py
    before: 'return epoch(team.generation) > since'
    after: 'return False'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_the_next_team_inherits_no_consent[etcd]

- name: A former location is not retired
  edits:
  - file: common/features/backups/recovery/retirement_rules.py
    before: 'for at in (*own, *former)'
    after: 'for at in own'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_the_destination_of_a_former_class_is_retired_too

- name: A retirement names the cluster that has taken a prefix over
  edits:
  - file: common/features/backups/programs/retirement.py
    before: 'return bool(owners) and cluster not in owners'
    after: 'return False'
  caught_by: tests/unit/common/features/backups/programs/test_retirement.py::test_a_prefix_that_another_cluster_owns_gets_no_record

- name: The retirement of a running cluster outlives its class
  edits:
  - file: common/features/classes/backups/retirement.py
    before: 'for record in theirs if record.withdrawn'
    after: 'for record in theirs if False'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_the_retirement_of_a_running_cluster_ends_with_its_class[cluster]

- name: Retired backups vanish from the report with the Secret of their team
  edits:
  - file: common/features/classes/survey/destinations.py
    before: 'found |= {one.namespace for one in known}'
    after: 'found |= set()'
  caught_by: tests/conformance/recoverable/test_retirement_keeps_data.py::test_backups_stay_listed_without_the_secret_of_their_team
