- name: A running cluster gets the default class
  edits:
  - file: common/features/classes/choice.py
    before: "if observed.has_data:\n        return \"\""
    after: "if False:\n        return \"\""
  caught_by: tests/unit/common/features/classes/test_choice.py::test_only_a_new_cluster_gets_the_default_class

- name: A manifest that arrives just before the default class starts without it
  edits:
  - file: common/features/classes/choice.py
    before: 'if chosen is None and observed.expects_class:'
    after: 'if False:'
  caught_by: tests/conformance/classes/test_missed_class.py::test_a_manifest_that_arrives_just_before_the_default_class_gets_it

- name: A namespace without its label starts empty beside its backups
  edits:
  - file: common/features/classes/choice.py
    before: 'if history:'
    after: 'if False:'
  caught_by: tests/conformance/classes/test_missed_class.py::test_a_namespace_without_its_label_stays_closed_beside_its_backups

- name: Staging gets the folder of production
  edits:
  - file: common/features/classes/backups/delivery.py
    before: 'if owner is not None and owner.kubernetes_cluster == claimant.kubernetes_cluster:'
    after: 'if owner is not None:'
  caught_by: tests/conformance/classes/test_folder_owner.py::test_staging_gets_nothing_of_a_folder_until_the_class_names_it

- name: A former owner with an outdated class takes its folders back
  edits:
  - file: common/features/classes/backups/owner.py
    before: 'if claimant.is_named and claimant.decision_id not in used:'
    after: 'if claimant.is_named:'
  caught_by: tests/conformance/classes/test_folder_owner.py::test_the_former_owner_stops_writing_although_its_own_class_still_names_it

- name: A namespace uses a class that does not select it
  edits:
  - file: common/features/classes/choice.py
    before: 'if not _selects_namespace(observed, found):'
    after: 'if False:'
  caught_by: tests/conformance/classes/test_defaults.py::test_a_cluster_waits_for_its_class_and_for_its_namespace_to_be_selected

- name: A recreated cluster opens its data with the newest version of its class
  edits:
  - file: common/features/classes/choice.py
    before: 'if origin is None or not origin.version or not observed.has_data:'
    after: 'if True:'
  caught_by: tests/conformance/classes/test_defaults.py::test_a_recreated_cluster_finds_its_class_and_starts_on_the_version_of_its_data

- name: A tightened limit rejects a running cluster
  edits:
  - file: common/features/classes/hook.py
    before: (one for one in found if is_new(one, known))
    after: found
  caught_by: tests/conformance/classes/test_limits.py::test_a_tightened_limit_rejects_only_an_edit_that_breaks_it_anew

- name: A mistyped class annotation stops the management of a server
  edits:
  - file: common/control/spec/accepted_spec.py
    before: ' and resource.problem is None):'
    after: '):'
  caught_by: tests/conformance/classes/test_defaults.py::test_a_running_cluster_gets_only_the_class_that_it_asks_for

- name: A default of the class combines with a value of the user past an admission policy
  edits:
  - file: common/resources/class_merge.py
    before: without_paths(defaults, excluded)
    after: defaults
  caught_by: tests/unit/common/resources/test_class_merge.py::test_merge

- name: The verdict on one revision of a class counts for the next
  edits:
  - file: common/resources/decode.py
    before: _before_edit(resource) if is_edit else resource.status
    after: resource.status
  caught_by: tests/unit/common/resources/test_class_merge.py::test_a_new_revision_outdates_the_verdict_on_the_previous_one

- name: A volume grows beyond the limit of its class
  edits:
  - file: common/features/volumes/expansion.py
    before: min(size, self.max_size)
    after: min(size, self.group.max_size)
  caught_by: tests/unit/common/features/volumes/test_expansion.py::test_growth_stops_at_the_limit_of_the_class

- name: The schedules of a PrometheusClass bypass the waves
  edits:
  - file: common/features/classes/waves/changes.py
    before: fields[SCHEDULES] = record.schedules
    after: pass
  caught_by: tests/conformance/classes/test_backup_rollouts.py::test_a_mistyped_destination_halts_at_the_first_cluster_until_it_is_fixed

- name: The credentials of a class bypass the waves
  edits:
  - file: common/features/classes/waves/changes.py
    before: 'fields.get("jobs"), BACKUPS: _access(cluster)'
    after: fields.get("jobs")
  caught_by: tests/conformance/classes/test_backup_rollouts.py::test_credentials_that_cannot_write_halt_at_the_first_cluster_until_they_are_reverted

- name: A wave passes backups that no Job has tried
  edits:
  - file: common/features/classes/waves/tracking.py
    before: 'if BACKUPS not in entry.fields:'
    after: 'if True:'
  caught_by: tests/unit/common/features/classes/waves/test_tracking_backups.py::test_the_soak_begins_with_the_snapshot_however_long_that_takes

- name: Any schedule satisfies backupsRequired
  edits:
  - file: common/features/classes/observe_limits.py
    before: if all(problems) else
    after: if False else
  caught_by: tests/conformance/classes/test_limits.py::test_a_schedule_whose_backups_would_not_count_is_not_the_required_one

- name: A removed manifest passes the gate although its volumes are deleted
  edits:
  - file: common/cli/preview/deletion.py
    before: if with_namespace or pvc.owner_references
    after: if with_namespace
  caught_by: tests/conformance/test_removed_manifests.py::test_the_gate_fails_only_if_the_volumes_go_with_the_cluster

- name: A rollout goes on after a failure
  edits:
  - file: common/features/classes/waves/decision.py
    before: 'if wave and not context.is_halted:'
    after: 'if wave:'
  caught_by: tests/unit/common/features/classes/waves/test_decision.py::test_a_halt_admits_nobody_else_even_with_free_slots

- name: An untried change reaches several clusters at once
  edits:
  - file: common/features/classes/waves/decision.py
    before: return is_running and tracking.is_trial(cluster, cluster.changes, context)
    after: return False
  caught_by: tests/unit/common/features/classes/waves/test_decision.py::test_each_changed_field_is_first_tried_on_one_cluster

- name: A rollout ignores maxConcurrent
  edits:
  - file: common/features/classes/waves/decision.py
    before: if is_full or len(result)
    after: if len(result)
  caught_by: tests/unit/common/features/classes/waves/test_decision.py::test_waves_run_in_order_with_a_lone_first_cluster_and_a_soak_between_them

- name: Pinning the failed cluster resumes a bad rollout
  edits:
  - file: common/features/classes/waves/tracking.py
    before: or _is_overridden(entry, cluster) or not _has_succeeded
    after: or not _has_succeeded
  caught_by: tests/unit/common/features/classes/waves/test_decision.py::test_a_failed_cluster_that_leaves_does_not_resume_the_rollout

- name: A Ready from before the revision counts as done
  edits:
  - file: common/features/classes/waves/health.py
    before: return Health.BUSY, "EditNotReconciled"
    after: pass
  caught_by: tests/unit/common/features/classes/waves/test_health.py::test_a_status_from_before_the_revision_is_not_settled

- name: A new cluster gets the revision of a halted rollout
  edits:
  - file: common/features/classes/choice.py
    before: _next_record(for_new_clusters(cluster_class), cluster)
    after: _next_record(cluster_class, cluster)
  caught_by: tests/unit/common/features/classes/test_admission.py::test_a_new_cluster_gets_the_stable_revision_during_a_halt

- name: A cluster with an override records a halted revision
  edits:
  - file: common/features/classes/admission.py
    before: return rollout.stable_revision == revision and not
    after: return not
  caught_by: tests/unit/common/features/classes/test_admission.py::test_a_cluster_that_is_not_changed_takes_only_a_stable_revision

- name: A clone gets credentials without the consent of its source
  edits:
  - file: common/features/classes/sharing/delivery.py
    before: "if self._reader not in readers_of(source):"
    after: "if False:"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_clone_needs_consent_and_then_has_a_history_of_its_own

- name: A clone keeps its access after it has started
  edits:
  - file: common/features/classes/sharing/keeper.py
    before: "(request.schedule or is_starting(cluster))"
    after: "True"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_clone_needs_consent_and_then_has_a_history_of_its_own

- name: A withdrawn consent applies again once the source is deleted
  edits:
  - file: common/features/classes/backups/folder.py
    before: "if readers != await self.readers():"
    after: "if readers:"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_withdrawal_ends_the_access_and_outlives_the_cluster

- name: A namesake in another Kubernetes cluster shares the owner's backups
  edits:
  - file: common/features/classes/sharing/delivery.py
    before: "await self._require_own_folder(grant, class_name)"
    after: "pass"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_namesake_in_another_kubernetes_cluster_cannot_consent_for_the_owner

- name: A clone gets a token that can write
  edits:
  - file: common/features/classes/backups/credentials.py
    before: "        _require_read_only_token(source)\n"
    after: "        pass\n"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_token_that_can_write_is_not_handed_out

- name: A lost clone starts from its source again
  edits:
  - file: common/features/backups/lineage/decision.py
    before: "if request.clone and use is Use.NEW:"
    after: "if request.clone:"
  caught_by: tests/conformance/recoverable/test_other_namespace.py::test_a_clone_needs_consent_and_then_has_a_history_of_its_own

- name: The next team gets the folder of the retired one
  edits:
  - file: common/features/classes/backups/delivery.py
    before: 'if team.generation > grant.generation:'
    after: 'if False:'
  caught_by: tests/conformance/recoverable/test_retirement.py::test_the_next_team_keeps_its_folder_without_the_entry_and_in_another_bucket

- name: A cluster that is lost during a rollout searches only the stable destination
  edits:
  - file: common/features/classes/observe_revisions.py
    before: "recent = _others(grant, stable_destination(cluster_class), current)"
    after: "recent = []"
  caught_by: tests/conformance/recoverable/test_class_rollout.py::test_a_cluster_that_is_ahead_of_the_stable_revision_gets_its_newest_data[sdk]

- name: A cluster that was left behind by a rollout starts empty
  edits:
  - file: common/features/classes/observe_revisions.py
    before: "if former and not places and"
    after: "if False and"
  caught_by: tests/conformance/recoverable/test_class_rollout.py::test_a_cluster_that_was_left_behind_gets_its_data[sdk]
