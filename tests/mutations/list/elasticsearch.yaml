- name: A node restarts before the previous one is back
  edits:
  - file: es_operator/rollout/predicates.py
    before: restart_in_progress, node_missing, health_red,
    after: health_red,
  - file: es_operator/rollout/predicates.py
    before: other_operation, pods_not_ready,
    after: other_operation,
  caught_by: tests/unit/es_operator/rollout/test_restarts.py::test_nothing_else_restarts_until_the_node_is_back

- name: A node restarts while the cluster is red
  edits:
  - file: es_operator/rollout/predicates.py
    before: node_missing, health_red, shards_recovering,
    after: node_missing, shards_recovering,
  caught_by: tests/unit/es_operator/rollout/test_restarts.py::test_restart_waits_for_recovery[red-numbers0-Red]

- name: The node with the only started copy of a shard restarts
  edits:
  - file: es_operator/rollout/predicates.py
    before: node_filtered_out, last_started_copy,
    after: node_filtered_out,
  caught_by: tests/unit/es_operator/rollout/test_restarts.py::test_the_last_started_copy_is_not_stopped

- name: A master is upgraded before the data nodes
  edits:
  - file: es_operator/rollout/predicates.py
    before: upgrade_reverted, masters_go_last,
    after: upgrade_reverted,
  caught_by: tests/unit/es_operator/rollout/test_predicates.py::test_no_master_gives_up_its_role_before_others_have_it

- name: A node restarts although its PVC is terminating
  edits:
  - file: es_operator/rollout/predicates.py
    before: window_closed, terminating_pvc_blocker,
    after: window_closed,
  - file: es_operator/rollout/act.py
    before: 'if pvc.deletion_timestamp is not None and pvc.name.endswith(f"-{name}"):'
    after: 'if False:'
  caught_by: tests/unit/es_operator/volumes/test_rules_data_safety.py::test_a_terminating_pvc_is_reported_and_blocks_restarts_and_evictions[1]

- name: A node restarts without a live check of the cluster
  edits:
  - file: es_operator/rollout/act.py
    before: blocker = restart_blockers(observed).get(call.pod)
    after: blocker = None
  caught_by: tests/unit/es_operator/cluster/test_act_preconditions.py::test_live_read_prevents_the[restart while another node is down]

- name: A node restarts outside the maintenance window
  edits:
  - file: es_operator/operations/maintenance.py
    before: 'if not waits_for_window(observed.operations.window, restart):'
    after: 'if True:'
  caught_by: tests/unit/es_operator/operations/test_maintenance.py::test_restart_waits_for_the_window_and_the_status_says_until_when

- name: The only voter of two masters restarts
  edits:
  - file: es_operator/rollout/restarts.py
    before: return (ExcludeFromVoting(pod.name),) if votes_alone and other_leads else ()
    after: return ()
  caught_by: tests/unit/es_operator/rollout/test_predicates.py::test_with_two_masters_the_vote_moves_before_the_elected_one_restarts

- name: A node stops before its shutdown is complete
  edits:
  - file: es_operator/node_shutdown/readiness.py
    before: 'if record is None or record.status == "COMPLETE":'
    after: 'if True:'
  caught_by: tests/unit/es_operator/node_shutdown/test_rules.py::test_every_node_of_a_batch_is_announced_and_waited_for

- name: One observation mixes the answers of several nodes
  edits:
  - file: es_operator/client/transport.py
    before: return nodes[0]
    after: |-
      self.requests = getattr(self, "requests", -1) + 1
              return nodes[self.requests % len(nodes)]
  caught_by: tests/unit/es_operator/client/test_cluster.py::test_client_stays_with_one_node_until_it_fails

- name: A redirect sends the credentials to another server
  edits:
  - file: es_operator/client/transport.py
    before: hooks.on_request_redirect.append(_reject_redirect)
    after: pass
  caught_by: tests/unit/es_operator/client/test_transport.py::test_redirect_is_not_followed[GET-302]

- name: A node that the cluster rejects is never replaced
  edits:
  - file: es_operator/analyze.py
    before: |-
      remediation.await_master,
          remediation.replace_rejected_nodes,
    after: remediation.await_master,
  - file: es_operator/analyze.py
    before: |-
      repair.restart_stuck_nodes,
          remediation.await_ready_pod,
    after: remediation.await_ready_pod,
  caught_by: tests/unit/es_operator/rollout/test_predicates.py::test_node_rejected_by_newer_nodes_is_replaced_without_the_checks

- name: A pod that cannot start is never replaced
  edits:
  - file: es_operator/analyze.py
    before: |-
      remediation.replace_broken_pods,
          recreate_for_move,
    after: recreate_for_move,
  - file: es_operator/analyze.py
    before: |-
      repair.restart_stuck_nodes,
          remediation.await_ready_pod,
    after: remediation.await_ready_pod,
  caught_by: tests/unit/es_operator/membership/test_remediation.py::test_rejected_setting_is_reported_and_fixed_by_the_next_edit

- name: Replicas stay unallocated after a restart
  edits:
  - file: es_operator/analyze.py
    before: |-
      enable_allocation,
          clear_voting_exclusions,
    after: clear_voting_exclusions,
  caught_by: tests/unit/es_operator/rollout/test_restarts.py::test_allocation_is_enabled_once_the_node_is_back

- name: Masters stay excluded from voting
  edits:
  - file: es_operator/analyze.py
    before: |-
      enable_allocation,
          clear_voting_exclusions,
    after: "enable_allocation,\n    "
  caught_by: tests/unit/es_operator/membership/test_drain_voting.py::test_voting_exclusions_are_cleared_when_the_node_is_gone_or_back_in_the_spec

- name: Empty StatefulSets are left behind
  edits:
  - file: es_operator/analyze.py
    before: scaling.delete_empty_workloads,
    after: ''
  caught_by: tests/unit/es_operator/membership/test_drain.py::test_removed_node_set_is_deleted_once_empty

- name: Drained PVCs are left behind
  edits:
  - file: es_operator/analyze.py
    before: |-
      record_cluster_on_pvcs,
          delete_drained_pvcs,
    after: "record_cluster_on_pvcs,\n    "
  caught_by: tests/unit/es_operator/volumes/test_rules_retention.py::test_drained_pvc_is_kept_after_an_edit_to_retain

- name: New nodes get small volumes after an expansion
  edits:
  - file: es_operator/analyze.py
    before: recreate_stateful_set,
    after: ''
  caught_by: tests/unit/es_operator/volumes/test_rules.py::test_stateful_set_is_recreated_once_all_pvcs_request_the_new_size

- name: The nodes are never checked without an event
  edits:
  - file: es_operator/analyze.py
    before: return plan_cluster(Elasticsearch(observed))
    after: return replace(plan_cluster(Elasticsearch(observed)), requeue_after=None)
  caught_by: tests/unit/es_operator/membership/test_remediation.py::test_paused_cluster_still_reports_its_health

- name: The phase is written at every reconcile
  edits:
  - file: es_operator/analyze.py
    before: return plan_cluster(Elasticsearch(observed))
    after: |-
      plan = plan_cluster(Elasticsearch(observed))
          return replace(plan, status={**plan.status, "phase": f"Since {observed.now}"})
  caught_by: tests/unit/es_operator/cluster/test_status.py::test_a_refused_spec_leaves_nothing_stale

- name: An upgrade starts without its checks
  edits:
  - file: es_operator/upgrade/rules.py
    before: checks = () if desired[:2] == newest[:2] else UPGRADE_CHECKS
    after: checks = ()
  caught_by: tests/unit/es_operator/upgrade/test_rules.py::test_major_upgrade_blockers_are_reported[survey0-IndicesTooOld-logs-2019, logs-2020]

- name: An upgrade goes to a version that cannot join the cluster
  edits:
  - file: es_operator/upgrade/rules.py
    before: 'for running in (min((*observed.running_versions, newest)), newest):'
    after: 'for running in ():'
  - file: es_operator/upgrade/rules.py
    before: error = upgrade_error(newest, desired)
    after: error = ""
  caught_by: tests/unit/es_operator/upgrade/test_rules.py::test_version_jump_is_refused_with_the_upgrade_path_and_blocks_nothing_else

- name: A rollout waits forever for a green that cannot come
  edits:
  - file: es_operator/cluster/elasticsearch.py
    before: return bool(moving or self.delayed_unassigned_shards or self.number_of_in_flight_fetch)
    after: return self.status != "green"
  caught_by: tests/unit/es_operator/rollout/test_restarts.py::test_stable_yellow_does_not_block_a_restart

- name: A node that holds shards is removed
  edits:
  - file: es_operator/cluster/elasticsearch.py
    before: return self._by_node.get(node, ())
    after: return ()
  caught_by: tests/unit/es_operator/membership/test_drain.py::test_a_node_with_a_shard_stays

- name: A master that votes is removed
  edits:
  - file: es_operator/cluster/elasticsearch.py
    before: return not ids or not ids <= excluded or bool(ids & self.voters)
    after: return False
  caught_by: tests/unit/es_operator/membership/test_drain.py::test_no_data_node_is_removed_while_an_unmovable_index_is_closed

- name: A master is removed before its exclusion from voting takes effect
  edits:
  - file: es_operator/cluster/elasticsearch.py
    before: return not ids or not ids <= excluded or bool(ids & self.voters)
    after: return name not in self.names
  caught_by: tests/unit/es_operator/membership/test_drain_voting.py::test_master_on_a_new_volume_is_excluded_again

- name: Shutdown records are left behind
  edits:
  - file: es_operator/node_shutdown/rules.py
    before: stale = [r for r in cluster.own_shutdowns if not _is_needed(observed, cluster, r, removals)]
    after: stale = []
  caught_by: tests/unit/es_operator/node_shutdown/test_rules.py::test_the_record_of_a_restart_that_became_blocked_is_deleted

- name: A foreign shutdown record is deleted
  edits:
  - file: es_operator/node_shutdown/observation.py
    before: return words[1] if len(words) == 3 and words[0] == OWNER else ""
    after: return [*words, "unknown"][1]
  caught_by: tests/unit/es_operator/node_shutdown/test_rules.py::test_a_node_that_someone_else_removes_restarts_only_once_it_is_empty

- name: A StatefulSet is scaled down without a drain
  edits:
  - file: es_operator/membership/scaling.py
    before: return existing.replicas if group.workload == "StatefulSet" else group.count
    after: return group.count
  caught_by: tests/unit/es_operator/membership/test_drain.py::test_stateful_set_keeps_its_size_during_the_drain

- name: A recreated StatefulSet drops the nodes that it should adopt
  edits:
  - file: es_operator/membership/scaling.py
    before: return max((int(name.rpartition("-")[2]) + 1 for name in present), default=0)
    after: return 0
  caught_by: tests/unit/es_operator/volumes/test_rules.py::test_interrupted_recreation_keeps_all_nodes_whatever_the_spec_says

- name: Nodes stay excluded from allocation after a drain
  edits:
  - file: es_operator/settings/rules.py
    before: 'if observed.cluster.excluded == frozenset(desired):'
    after: 'if not desired or observed.cluster.excluded == frozenset(desired):'
  caught_by: tests/unit/es_operator/membership/test_drain.py::test_reverting_the_edit_cancels_the_drain

- name: Terminating PVCs of nodes are not reported
  edits:
  - file: es_operator/cluster/status.py
    before: return terminating_pvcs_condition(pvc.name for pvc in observed.terminating_pvcs)
    after: return None
  caught_by: tests/unit/es_operator/volumes/test_rules_data_safety.py::test_a_terminating_pvc_is_reported_and_blocks_restarts_and_evictions[1]

- name: An outage is not reported as Degraded
  edits:
  - file: es_operator/cluster/status.py
    before: 'if (full := volume_full(observed)) is not None:  # the cause'
    after: |-
      return Condition("Degraded", "False", "AsExpected")
          if (full := volume_full(observed)) is not None:  # the cause
  caught_by: tests/unit/es_operator/cluster/test_status.py::test_a_refused_spec_leaves_nothing_stale

- name: The version of the data is forgotten with the CRD
  edits:
  - file: es_operator/cluster/observation.py
    before: 'return max(copies, key=lambda copy: copy.version or OLDEST_OPENSEARCH, default=None)'
    after: return None
  caught_by: tests/unit/es_operator/volumes/test_rules_data_safety.py::test_the_version_on_the_volumes_outlives_the_config_map

- name: Hibernation releases a terminating PVC
  edits:
  - file: es_operator/rollout/hibernation.py
    before: return [pvc for pvc in observed.terminating_pvcs if pvc.node in running]
    after: return []
  caught_by: tests/unit/es_operator/rollout/test_hibernation.py::test_hibernation_waits_for[PVC data-c-es-all-0]

- name: A volume that holds shards is replaced
  edits:
  - file: es_operator/volumes/move.py
    before: 'if pvc.node not in cluster.excluded or not is_drained(observed, pvc.node) or cluster.health.status == "red":'
    after: 'if False:'
  caught_by: tests/unit/es_operator/volumes/test_move.py::test_volume_is_replaced_once_its_node_has_no_shard_and_no_vote

- name: The volume of a voting master is replaced
  edits:
  - file: es_operator/volumes/move.py
    before: return release_vote(observed, pvc.node)
    after: return None
  caught_by: tests/unit/es_operator/volumes/test_move.py::test_volume_is_replaced_once_its_node_has_no_shard_and_no_vote

- name: A second cluster can form at any time
  edits:
  - file: es_operator/membership/bootstrap.py
    before: |-
      if observed.cluster_uuid:
              return zen2_upgrade_masters(observed)
    after: |-
      if True:
              return observed.layout.masters
  caught_by: tests/unit/es_operator/membership/test_bootstrap.py::test_frozen_list_survives_spec_changes

- name: Recreating a StatefulSet deletes all its nodes' pods
  edits:
  - file: es_operator/volumes/rules.py
    before: renew = renew_stateful_set(observed, existing)
    after: |-
      from common.control.plan import Delete
                  renew = Delete("apps/v1", "StatefulSet", observed.key.namespace, existing.name, existing.uid)
  caught_by: tests/unit/es_operator/volumes/test_rules.py::test_stateful_set_is_recreated_once_all_pvcs_request_the_new_size

- name: All PVCs of a node set are expanded at once
  edits:
  - file: common/features/volumes/expansion.py
    before: '[: min(max(finished, 1), _minority(in_group))]'
    after: '[:]'
  caught_by: tests/unit/es_operator/volumes/test_rules.py::test_one_pvc_is_expanded_before_the_others

- name: A drained PVC is still deleted after the spec says Retain
  edits:
  - file: es_operator/volumes/rules.py
    before: 'elif _is_retained(observed, pvc):'
    after: 'elif False:'
  caught_by: tests/unit/es_operator/volumes/test_rules_retention.py::test_drained_pvc_is_kept_after_an_edit_to_retain

- name: Nodes that have yet to restart lose their settings
  edits:
  - file: es_operator/workload/config_map.py
    before: 'return {key: text for key, text in files.items() if key in named or key.startswith(removed)}'
    after: return {}
  caught_by: tests/unit/es_operator/volumes/test_rules_data_safety.py::test_a_node_set_of_which_only_pvcs_are_left_keeps_its_settings_and_is_named_while_the_cluster_is_red

- name: A template or policy that someone else has replaced is deleted
  edits:
  - file: es_operator/config/ownership.py
    before: 'stored.body is None or stored.digest != recorded.stored:'
    after: 'stored.body is None:'
  caught_by: tests/unit/es_operator/config/test_act.py::TestScenarios::test_item_replaced_while_the_resource_did_not_exist_is_kept_and_reported

- name: Retention deletes the last snapshot of a lost index
  edits:
  - file: es_operator/backup/jobs/retention.py
    before: if is_user_index(name)} | lost
    after: if is_user_index(name)}
  caught_by: tests/unit/es_operator/backup/jobs/test_retention.py::test_index_that_was_lost_with_the_cluster_state_is_kept_and_recovered

- name: The keystore keeps the credentials of a source that has withdrawn its consent
  edits:
  - file: es_operator/repositories/observe.py
    before: observed.s3_secrets | _source_key_versions(observed, world)
    after: observed.s3_secrets
  caught_by: tests/conformance/recoverable/test_refresh.py::test_a_withdrawal_keeps_the_data_and_a_new_consent_resumes_the_refreshes[es]
