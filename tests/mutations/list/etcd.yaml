- name: A member is removed without a quorum of the others
  edits:
  - file: etcd_operator/cluster/observation.py
    before: return sum(m.alive for m in rest) >= len(rest) // 2 + 1
    after: return True
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_lost_member_is_not_replaced_without_quorum

- name: A member restarts without a quorum of the others
  edits:
  - file: etcd_operator/cluster/observation.py
    before: return len(self.voters) <= 2 or others >= len(self.voters) // 2 + 1
    after: return True
  - file: etcd_operator/rollout/restarts.py
    before: 'if unhealthy or unready or observed.leader is None:'
    after: 'if observed.leader is None:'
  - file: etcd_operator/cluster/preconditions.py
    before: if works and others else ""
    after: if False else ""
  caught_by: tests/unit/etcd_operator/rollout/test_restarts.py::test_next_restart_waits_until_the_previous_member_is_healthy[unwell0]

- name: Two members restart at once
  edits:
  - file: etcd_operator/rollout/restarts.py
    before: return proceed(code, message, RestartMember(pod.name, pod.uid, member.id, down=down))
    after: |-
      followers = [m for m in observed.members if m is not member and not m.leader]
              pairs = [(p, m) for m in followers if (p := observed.pod(m.pod)) and p.outdated]
              restarts = [RestartMember(p.name, p.uid, m.id, down=down) for p, m in [(pod, member), *pairs[:1]]]
              return proceed(code, message, *restarts)
  - file: etcd_operator/cluster/preconditions.py
    before: if member is None else _restart_blocker(call, member, observed)
    after: if member is None else ""
  caught_by: tests/unit/etcd_operator/rollout/test_restarts.py::test_followers_restart_first

- name: The leader stops without a transfer of leadership
  edits:
  - file: etcd_operator/cluster/observation.py
    before: return member.leader and len(self.voters) > 1 and able
    after: return False
  caught_by: tests/unit/etcd_operator/rollout/test_restarts.py::test_leader_transfers_leadership_and_restarts_last

- name: A learner is promoted before it has caught up
  edits:
  - file: etcd_operator/membership/scaling.py
    before: return leader is not None and not learner.cut_off and leader.raft_index - learner.raft_index <= MAX_LAG_ENTRIES
    after: return True
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_learner_is_recorded_as_a_voter_before_promotion

- name: The PVC of a surplus member is deleted before the member is removed
  edits:
  - file: etcd_operator/membership/scaling.py
    before: return with_admission(observed, operation, proceed("Resizing", message, RemoveMember(member.pod, member.id)))
    after: return proceed("Resizing", message, *_delete_pvc_and_pod(observed, member.pod), RemoveMember(member.pod, member.id))
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_scale_down_removes_the_highest_ordinal

- name: A member joins on a volume with the data of another
  edits:
  - file: etcd_operator/membership/scaling.py
    before: return holds_removed_member_data(observed, pod) or (pvc is not None and pvc.ordinal >= observed.replicas)
    after: return False
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_unrecorded_volume_of_an_unresponsive_member_counts_as_used

- name: A learner that never starts blocks all other changes
  edits:
  - file: etcd_operator/membership/observation.py
    before: return not self.alive and self.pod_seconds >= UNRESPONSIVE_TIMEOUT_SECONDS
    after: return False
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_unrecorded_volume_of_an_unresponsive_member_counts_as_used

- name: A replacement is added before the lost member is removed
  edits:
  - file: etcd_operator/membership/remediation.py
    before: plan = proceed("Replacing", message, RemoveMember(lost.pod, lost.id, lost=True))
    after: |-
      from etcd_operator.cluster.calls import AddLearner
          plan = proceed("Replacing", message, AddLearner(lost.pod, lost.url))
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_member_with_a_lost_volume_is_removed_first

- name: A member that is only down is replaced as lost
  edits:
  - file: etcd_operator/membership/remediation.py
    before: return member.volume in (VolumeState.GONE, VolumeState.STRANDED)
    after: return True
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_member_that_is_only_down_is_not_replaced

- name: A corrupt member keeps serving
  edits:
  - file: etcd_operator/analyze.py
    before: remediation.replace_corrupt_member,
    after: ''
  caught_by: tests/unit/etcd_operator/membership/test_remediation.py::test_member_named_by_the_alarm_is_replaced

- name: New PVCs stay small after an expansion
  edits:
  - file: etcd_operator/analyze.py
    before: pvcs.recreate_stateful_set,
    after: ''
  caught_by: tests/unit/etcd_operator/volumes/test_pvcs.py::test_stateful_set_is_orphan_deleted_once_all_pvcs_are_expanded

- name: The record of the members is never updated
  edits:
  - file: etcd_operator/analyze.py
    before: Step(Apply(members), _CREATED if first else "Updating the member list", alone=True, quiet=not first),
    after: '*([Step(Apply(members), _CREATED, alone=True)] if observed.record is None else []),'
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_unrecorded_volume_of_an_unresponsive_member_counts_as_used

- name: The cluster is never reconciled without an event
  edits:
  - file: etcd_operator/analyze.py
    before: return plan_cluster(Etcd(observed))
    after: return replace(plan_cluster(Etcd(observed)), requeue_after=None)
  caught_by: tests/unit/etcd_operator/membership/test_bootstrap.py::test_one_reconcile_creates_everything_with_the_member_list_first

- name: The status is written at every reconcile
  edits:
  - file: etcd_operator/analyze.py
    before: return plan_cluster(Etcd(observed))
    after: |-
      plan = plan_cluster(Etcd(observed))
          return replace(plan, status={**plan.status, "phase": f"Running since {observed.now}"})
  caught_by: tests/unit/etcd_operator/cluster/test_status.py::test_status_of_an_idle_cluster_does_not_change_with_time

- name: Pods are scaled down before their members are removed
  edits:
  - file: etcd_operator/cluster/record.py
    before: restoring = recovery_replicas(observed)
    after: restoring = observed.spec.size
  caught_by: tests/unit/etcd_operator/membership/test_scaling.py::test_replicas_follow_the_member_list_during_scale_up

- name: Any member may start without its data
  edits:
  - file: etcd_operator/cluster/record.py
    before: _initial_cluster(observed),
    after: 'tuple((m.pod, m.url) for m in sorted(observed.members, key=lambda m: m.ordinal)),'
  caught_by: tests/unit/etcd_operator/membership/test_bootstrap.py::test_started_member_is_not_listed_under_its_pod_name

- name: A new cluster forms when the record of the members is lost
  edits:
  - file: etcd_operator/cluster/record.py
    before: 'if observed.is_new or starts_over_empty(observed):'
    after: 'if observed.record is None or starts_over_empty(observed):'
  caught_by: tests/unit/etcd_operator/membership/test_bootstrap.py::test_new_cluster_is_never_formed_over_existing_pvcs

- name: A call runs without a live check of its precondition
  edits:
  - file: etcd_operator/cluster/preconditions.py
    before: |-
      if isinstance(call, calls.MaintenanceCall):
              return _maintenance_blocker(call, observed)
    after: |-
      if True:
              return ""
  - file: etcd_operator/cluster/preconditions.py
    before: |-
      match call:
              case calls.AddLearner(pod=pod):
                  return observed.member_of(pod) is not None
    after: |-
      match call:
              case Call():
                  return False
  caught_by: tests/unit/etcd_operator/cluster/test_preconditions.py::test_call_is_blocked_by_an_unmet_precondition[call0-observed0-another member is joining]

- name: A cluster without a quorum is recreated empty
  edits:
  - file: etcd_operator/cluster/health.py
    before: return wait("WaitingForMembers", message)
    after: |-
      from common.control.outcome import proceed
          from common.control.plan import Delete
          namespace = observed.key.namespace
          pvcs = [Delete("v1", "PersistentVolumeClaim", namespace, c.name, c.uid) for c in observed.claims]
          pods = [Delete("v1", "Pod", namespace, p.name, p.uid) for p in observed.pods]
          return proceed("WaitingForMembers", message, *pvcs, *pods)
  caught_by: tests/unit/etcd_operator/membership/test_bootstrap.py::test_pod_whose_empty_dir_may_hold_data_is_not_deleted

- name: A quorum that is only silent is rebuilt
  edits:
  - file: etcd_operator/quorum_loss/rules.py
    before: 'if observed.has_quorum or not quorum.quorum_is_lost(observed):'
    after: 'if observed.has_quorum:'
  caught_by: tests/unit/etcd_operator/quorum_loss/test_rules.py::test_members_that_are_merely_down_are_waited_for

- name: The cluster is rebuilt from the survivor with the oldest data
  edits:
  - file: etcd_operator/quorum_loss/rules.py
    before: best = max(answering, key=_log_position)
    after: best = min(answering, key=_log_position)
  caught_by: tests/unit/etcd_operator/quorum_loss/test_rules.py::test_most_up_to_date_survivor_is_selected

- name: A restore overwrites the data without a safety snapshot
  edits:
  - file: etcd_operator/restore/safety.py
    before: 'if request.skip_safety_snapshot:'
    after: 'if True:'
  caught_by: tests/unit/etcd_operator/restore/test_stages_safety.py::test_safety_snapshot_is_outside_retention_and_never_the_newest[fields0-own]

- name: NOSPACE is disarmed without making room
  edits:
  - file: etcd_operator/maintenance/rules.py
    before: 'if not state.space_since and not state.backoff_until(DISARM_ATTEMPT, now) and _is_below_quota(observed, alarms):'
    after: 'if True:'
  caught_by: tests/unit/etcd_operator/maintenance/test_rules.py::test_nospace_remediation_compacts_first_and_records_its_start

- name: All PVCs are expanded at once
  edits:
  - file: common/features/volumes/expansion.py
    before: 'if not due and not expanding:'
    after: 'if not due:'
  caught_by: tests/unit/etcd_operator/volumes/test_pvcs.py::test_pvcs_are_expanded_one_at_a_time

- name: All nearly full PVCs grow at once
  edits:
  - file: common/features/volumes/expansion.py
    before: 'if busy < _minority(in_group):'
    after: 'if True:'
  caught_by: tests/unit/etcd_operator/volumes/test_usage.py::test_volumes_grow_before_the_quota_is_reached

- name: Recreating the StatefulSet deletes all members' pods
  edits:
  - file: etcd_operator/volumes/pvcs.py
    before: return orphan_stateful_set(key.namespace, key.name, stateful_set.uid, stateful_set.resource_version, successor)
    after: return Delete("apps/v1", "StatefulSet", key.namespace, key.name, stateful_set.uid)
  caught_by: tests/unit/etcd_operator/volumes/test_pvcs.py::test_stateful_set_is_orphan_deleted_once_all_pvcs_are_expanded

- name: A volume is moved without an extra member
  edits:
  - file: etcd_operator/volumes/move.py
    before: 'if len(others) < observed.spec.size or observed.learner is not None:'
    after: 'if observed.learner is not None:'
  - file: etcd_operator/volumes/move_checks.py
    before: 'if not remaining_pvcs(observed):'
    after: 'if True:'
  caught_by: tests/unit/etcd_operator/volumes/test_move.py::test_member_is_added_before_one_is_verified_and_removed

- name: A recreated PVC counts as lost data
  edits:
  - file: etcd_operator/membership/evidence.py
    before: return running is not None and running.found_no_data and observed.pvc_of(pod) is not None
    after: return True
  caught_by: tests/unit/etcd_operator/membership/test_evidence.py::test_new_pvc_uids_do_not_prove_quorum_loss[bc-fields0]

- name: A restart releases the terminating PVC with the last copy
  edits:
  - file: etcd_operator/membership/evidence.py
    before: return deletion_releases_data(observed, pod) and not has_durable_quorum(observed, observed.voters)
    after: return False
  caught_by: tests/unit/etcd_operator/membership/test_evidence.py::test_last_copies_are_not_restarted[a-a]

- name: Terminating PVCs of members are not reported
  edits:
  - file: etcd_operator/cluster/status.py
    before: in_use = [pvc for pvc in observed.claims if deletion_releases_data(observed, pvc.pod)]
    after: in_use = []
  caught_by: tests/unit/etcd_operator/cluster/test_status.py::test_terminating_pvc_is_a_risk_unless_its_member_was_removed

- name: A cluster without a quorum is not Degraded
  edits:
  - file: etcd_operator/cluster/status.py
    before: return Condition("Degraded", "True", "MembersDown", f"The members are down for {cause}" if cause else "No quorum")
    after: return Condition("Degraded", "False", "Healthy")
  caught_by: tests/unit/etcd_operator/cluster/test_status.py::test_outage_is_degraded_for_one_reason[observed0]

- name: A member that cannot reach the leader counts for the quorum
  edits:
  - file: etcd_operator/live_import/observe.py
    before: |-
      alive=status.leader_id != 0 and (member.learner or not status.cut_off),
              cut_off=status.cut_off,
    after: alive=status.leader_id != 0,
  caught_by: tests/unit/etcd_operator/cluster/test_observe.py::test_follower_that_names_a_leader_but_cannot_reach_it_does_not_count_for_the_quorum[True]

- name: A snapshot is taken from a corrupt member
  edits:
  - file: etcd_operator/backup/jobs/source.py
    before: not (m.cut_off or m.learner or m.corrupt)]
    after: not (m.cut_off or m.learner)]
  caught_by: tests/unit/etcd_operator/backup/jobs/test_backup.py::test_learners_and_corrupt_members_are_never_selected

- name: A damaged snapshot is restored
  edits:
  - file: etcd_operator/restore/jobs/volume.py
    before: 'if (found := checksum.digest().hex()) != sha256:'
    after: 'if found := "":'
  caught_by: tests/unit/etcd_operator/restore/jobs/test_fetch.py::test_snapshot_with_another_checksum_is_not_kept

- name: A damaged segment of the continuous backup is replayed
  edits:
  - file: etcd_operator/stream/jobs/format/segment.py
    before: 'if len(body) != length or hashlib.sha256(body).digest() != checksum:'
    after: 'if len(body) != length:'
  caught_by: tests/unit/etcd_operator/stream/jobs/format/test_segment.py::test_any_changed_byte_is_detected_before_a_revision_is_returned

- name: A restore of keys overwrites a later write by default
  edits:
  - file: etcd_operator/keys/changes.py
    before: 'if live is not None and not request.overwrite:'
    after: 'if False:'
  caught_by: tests/unit/etcd_operator/keys/test_changes.py::test_default_only_recreates

- name: A restore of keys rolls back the whole cluster
  edits:
  - file: etcd_operator/restore/observe.py
    before: ' if not restores_keys(resource)]'
    after: ']'
  caught_by: tests/unit/etcd_operator/keys/test_rules.py::test_cluster_never_stops_for_it_but_does_not_hibernate_meanwhile

- name: A member starts on staged data that is incomplete
  edits:
  - file: etcd_operator/restore/jobs/restore.py
    before: staging.require_staged(volume)
    after: volume.real.touch()
  caught_by: tests/unit/etcd_operator/restore/jobs/test_staging.py::test_incomplete_data_is_never_put_in_place

- name: Staging fills the volume of a running member
  edits:
  - file: etcd_operator/restore/jobs/staging.py
    before: snapshot.needed_bytes + _database_bytes(volume) + SPARE_BYTES
    after: snapshot.needed_bytes
  caught_by: tests/unit/etcd_operator/restore/jobs/test_staging.py::test_staging_leaves_the_running_member_room_to_grow_and_deletes_nothing_for_it

- name: A restore starts the members on data that was staged for another selection
  edits:
  - file: etcd_operator/restore/staging.py
    before: staging.digest == _digest(observed, active)
    after: 'True'
  caught_by: tests/unit/etcd_operator/restore/test_staging.py::test_staged_data_is_used_only_for_what_it_was_staged_from[snapshot]
