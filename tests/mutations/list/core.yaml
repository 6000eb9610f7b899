- name: A paused cluster is changed
  edits:
  - file: common/operations/gate.py
    before: PAUSE if paused else None
    after: None
  caught_by: tests/unit/common/replicated/test_analyze.py::test_pausing_stops_all_steps_and_hibernation_all_pods

- name: An operation starts although another is under way
  edits:
  - file: common/operations/gate.py
    before: |-
      if other.started:
                  return True
    after: |-
      if other.started:
                  return False
  caught_by: tests/unit/common/operations/test_gate.py::test_the_older_restore_goes_first_unless_it_cannot_or_the_other_has_started

- name: An exemption lifts every wait of its operation
  edits:
  - file: common/operations/gate.py
    before: operation.type in waiver.waiting and other.type in waiver.others
    after: operation.type in waiver.waiting
  caught_by: tests/unit/common/operations/test_gate.py::test_an_exemption_lifts_only_the_wait_that_it_names

- name: A scheduled snapshot starts in the middle of a restore
  edits:
  - file: common/operations/table.py
    before: (Type.CREATE, Type.RESUME, Type.RESTORE),
    after: (Type.CREATE, Type.RESUME),
  caught_by: tests/unit/common/operations/test_table.py::test_the_first_waits_for_the_second[requested Snapshot, started Restore]

- name: Members change in the middle of a restore
  edits:
  - file: common/operations/table.py
    before: |-
      _MEMBER_CHANGES,
              Strength.YIELDS,
              (Type.RESTORE,),
    after: |-
      _MEMBER_CHANGES,
              Strength.AFTER,
              (Type.RESTORE,),
  caught_by: tests/unit/common/operations/test_table.py::test_the_first_waits_for_the_second[started Upgrade, requested Restore]

- name: A cluster with members of two versions hibernates
  edits:
  - file: common/operations/table.py
    before: (Type.HIBERNATE, Type.VOLUME_MOVE, *_HOUSEKEEPING),
    after: (Type.VOLUME_MOVE, *_HOUSEKEEPING),
  caught_by: tests/unit/common/operations/test_gate.py::test_an_upgrade_finishes_although_hibernation_waits_for_it

- name: Members restart outside the maintenance window
  edits:
  - file: common/operations/window.py
    before: 'if not windows:'
    after: 'if True:'
  caught_by: tests/unit/common/operations/test_window.py::test_window_follows_its_time_zone[2027-01-02T00:59:59Z-expected0]

- name: Hibernation stops pods that have no PVCs
  edits:
  - file: common/features/hibernation/operations.py
    before: obstacle = (_terminating(pvcs) or obstacle) if persistent else _NO_PVCS
    after: obstacle = _terminating(pvcs) or obstacle
  caught_by: tests/unit/etcd_operator/test_hibernation.py::test_cluster_in_empty_dirs_keeps_running

- name: Hibernation deletes the PVCs by scaling to zero
  edits:
  - file: common/features/hibernation/steps.py
    before: '{**policy, "whenScaled": "Retain"}'
    after: policy
  caught_by: tests/unit/common/features/hibernation/test_steps.py::test_stateful_set_keeps_its_volumes_and_remembers_its_replicas

- name: A pod is deleted although its PVC began to terminate after the observation
  edits:
  - file: common/control/reconcile/live_checks.py
    before: 'pvc.metadata.uid != uid or pvc.metadata.deletion_timestamp is not None:'
    after: 'pvc.metadata.uid != uid:'
  caught_by: tests/unit/common/control/reconcile/test_live_checks.py::test_no_pod_stops_if_a_pvc_has_begun_to_terminate

- name: An operation starts without a live check of its admission
  edits:
  - file: common/control/reconcile/live_checks.py
    before: await self._confirm_admission(step.admission)
    after: pass
  caught_by: tests/unit/common/control/reconcile/test_live_checks.py::test_an_operation_waits_for_one_that_the_cache_lacks

- name: A stale cache scales a StatefulSet down
  edits:
  - file: common/control/reconcile/executor.py
    before: await self._confirm_replicas(manifest, replicas)
    after: pass
  caught_by: tests/unit/common/control/reconcile/test_live_checks.py::test_an_apply_does_not_undo_a_scale_up_that_the_cache_lacks

- name: A StatefulSet is deleted although its successor would be rejected
  edits:
  - file: common/control/reconcile/executor.py
    before: 'if delete.successor is not None:'
    after: 'if False:'
  caught_by: tests/unit/common/control/reconcile/test_executor.py::test_the_dry_run_precedes_the_deletion

- name: A deletion hits a newer object of the same name
  edits:
  - file: common/control/reconcile/executor.py
    before: uid=delete.uid,
    after: uid=None,
  caught_by: tests/unit/common/control/reconcile/test_executor.py::test_a_newer_object_of_the_same_name_is_not_deleted

- name: A foreign object of the same name is overwritten
  edits:
  - file: common/kube/ownership.py
    before: require_owned(manifest, live)
    after: pass
  caught_by: tests/unit/common/kube/test_apply.py::test_object_of_another_resource_is_not_taken_over[EtcdCluster-db-client]

- name: A foreign object with copied labels is deleted
  edits:
  - file: common/kube/ownership.py
    before: (APPLIED_HASH in found.annotations or owned)
    after: 'True'
  caught_by: tests/unit/common/control/reconcile/test_executor_ownership.py::test_an_object_with_copied_labels_is_not_deleted

- name: Recreating a StatefulSet deletes its pods
  edits:
  - file: common/control/objects/storage.py
    before: resource_version, "Orphan", successor)
    after: resource_version, "Background", successor)
  caught_by: tests/unit/etcd_operator/volumes/test_pvcs.py::test_stateful_set_is_orphan_deleted_once_all_pvcs_are_expanded

- name: Objects are created in the middle of an import
  edits:
  - file: common/control/objects/inventory.py
    before: absent = missing(resource, world)
    after: absent = []
  caught_by: tests/unit/common/control/objects/test_inventory.py::test_an_imported_resource_creates_nothing_until_its_objects_are_back

- name: An invalid edit stops all healing
  edits:
  - file: common/control/spec/accepted_spec.py
    before: return None if accepted.spec is None else accepted
    after: return None
  caught_by: tests/unit/common/control/spec/test_accepted_spec.py::test_a_rejected_edit_is_planned_with_the_last_accepted_spec[4-EvenSize]

- name: A forged annotation becomes the accepted spec
  edits:
  - file: common/control/spec/accepted_spec.py
    before: encoded if encoded and _digest(encoded) in digests else ""
    after: encoded
  caught_by: tests/unit/common/control/spec/test_accepted_spec.py::test_an_annotation_is_a_fallback_only_if_the_status_vouches_for_it[forged]

- name: A StatefulSet keeps its Delete policy after the spec says Retain
  edits:
  - file: common/control/spec/retained.py
    before: manifest = _with_value(manifest, _POLICY_PATHS[policy], "Retain")
    after: pass
  caught_by: tests/unit/common/control/retention/test_act.py::test_a_stateful_set_gets_the_policy_and_releases_its_pvcs

- name: A deleted StatefulSet takes retained PVCs with it
  edits:
  - file: common/control/retention/act.py
    before: await self._release_pvcs(resource, live, await self._list_pvcs(key))
    after: pass
  caught_by: tests/unit/common/control/retention/test_act.py::test_a_pvc_that_the_cache_lacks_is_released_before_its_stateful_set_is_deleted

- name: A degraded cluster is Ready
  edits:
  - file: common/control/reporting/readiness.py
    before: 'if degraded is not None and degraded["reason"] not in rules.tolerated:'
    after: 'if False:'
  caught_by: tests/unit/common/control/reporting/test_readiness.py::test_verdict[member-down]

- name: An edit becomes Ready although its step failed
  edits:
  - file: common/control/reporting/readiness.py
    before: return [c for c in conditions if c["type"] != READY] + kept
    after: return conditions
  caught_by: tests/unit/common/control/reporting/test_readiness.py::test_an_unfinished_edit_does_not_become_ready_while_a_step_fails

- name: A second Job writes to the data volume of a stranded one
  edits:
  - file: common/control/stranded/rules.py
    before: return not runs_once and not _writes_to_data_volume(spec)
    after: return not runs_once
  caught_by: tests/conformance/test_node_failures.py::test_a_job_that_changes_data_waits_for_the_user[Cache-restore-restore]

- name: A copy lacks the NetworkPolicies of its original
  edits:
  - file: common/control/isolation/copies.py
    before: 'if lost := _lost_policies(of_direction, labels, counterparts):'
    after: 'if lost := []:'
  caught_by: tests/unit/common/control/isolation/test_copies.py::test_the_policy_of_a_deleted_original_still_counts

- name: A rehearsal writes to the volumes of its original
  edits:
  - file: common/features/rehearsal/pod_isolation.py
    before: 'if volume.keys() <= _PRIVATE_VOLUME_FIELDS or _is_read_only(volume, spec):'
    after: 'if True:'
  caught_by: tests/unit/common/features/rehearsal/test_isolation.py::test_each_change_of_a_pod_is_reported[spec8-harmless8]

- name: The end of a rehearsal deletes a foreign PVC
  edits:
  - file: common/features/rehearsal/cleanup.py
    before: return ordinal.isdecimal() and prefix in observed.record.claim_prefixes
    after: return True
  caught_by: tests/conformance/rehearsal/test_interruptions.py::test_cleanup_deletes_an_ownerless_pvc_but_not_the_users_clone

- name: The previous CA is removed while certificates depend on it
  edits:
  - file: common/features/certificates/rules.py
    before: kept = set(ca.trusted).difference(due)
    after: kept = set(ca.trusted)
  caught_by: tests/unit/common/features/certificates/test_overlap.py::test_rotation_of_an_earlier_release_returns_to_the_previous_ca[3]

- name: A new CA signs before every pod trusts it
  edits:
  - file: common/features/certificates/rules.py
    before: return ca.key_id if context.all_trust or not observed.rotating else ""
    after: return ca.key_id
  caught_by: tests/unit/common/features/certificates/test_overlap.py::test_rotation_of_an_earlier_release_returns_to_the_previous_ca[2]

- name: A certificate with a forged signature is trusted
  edits:
  - file: common/features/certificates/verify.py
    before: |-
      except InvalidSignature:
              return False
    after: |-
      except InvalidSignature:
              return True
  caught_by: tests/unit/common/features/certificates/test_verify.py::test_untrusted_issuer_is_described[chain0-bundle0-it is self-signed]

- name: Any namespace gets a user of the cluster
  edits:
  - file: common/features/users/policy.py
    before: 'if allowed is None and namespace != cluster.metadata.namespace:'
    after: 'if False:'
  caught_by: tests/unit/common/features/users/test_policy.py::test_another_namespace_gets_only_what_the_cluster_allows_it[other-1-NamespaceNotAllowed]

- name: A user gets more permissions than its namespace is allowed
  edits:
  - file: common/features/users/policy.py
    before: 'if allowed is not None and (field := self.excess(user.spec, allowed)):'
    after: 'if field := "":'
  caught_by: tests/unit/common/features/users/test_policy.py::test_another_namespace_gets_only_what_the_cluster_allows_it[shop-3-PermissionsNotAllowed]

- name: A support archive shows the values of environment variables
  edits:
  - file: common/cli/support_bundle/redaction.py
    before: result[key] = self._setting(str(value.get("name", "")), item, depth)
    after: result[key] = item
  caught_by: tests/unit/common/cli/support_bundle/test_redaction.py::test_the_value_of_an_unknown_environment_variable_is_withheld
