- name: A paused cluster is changed
  edits:
  - file: common/operations/gate.py
    before: PAUSE if paused else None
    after: None
  caught_by: ''

- name: An operation starts although another is under way
  edits:
  - file: common/operations/gate.py
    before: |-
      if other.started:
                  return True
    after: |-
      if other.started:
                  return False
  caught_by: ''

- name: An exemption lifts every wait of its operation
  edits:
  - file: common/operations/gate.py
    before: operation.type in waiver.waiting and other.type in waiver.others
    after: operation.type in waiver.waiting
  caught_by: ''

- name: A scheduled snapshot starts in the middle of a restore
  edits:
  - file: common/operations/table.py
    before: (Type.CREATE, Type.RESUME, Type.RESTORE),
    after: (Type.CREATE, Type.RESUME),
  caught_by: ''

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
  caught_by: ''

- name: A cluster with members of two versions hibernates
  edits:
  - file: common/operations/table.py
    before: (Type.HIBERNATE, Type.VOLUME_MOVE, *_HOUSEKEEPING),
    after: (Type.VOLUME_MOVE, *_HOUSEKEEPING),
  caught_by: ''

- name: Members restart outside the maintenance window
  edits:
  - file: common/operations/window.py
    before: 'if not windows:'
    after: 'if True:'
  caught_by: ''

- name: Hibernation stops pods that have no PVCs
  edits:
  - file: common/operations/hibernation.py
    before: obstacle = (_terminating(pvcs) or obstacle) if persistent else _NO_PVCS
    after: obstacle = _terminating(pvcs) or obstacle
  caught_by: ''

- name: Hibernation deletes the PVCs by scaling to zero
  edits:
  - file: common/operations/hibernation.py
    before: '{**policy, "whenScaled": "Retain"}'
    after: policy
  caught_by: ''

- name: A pod is deleted although its PVC began to terminate after the observation
  edits:
  - file: common/control/reconcile/live_checks.py
    before: 'pvc.metadata.uid != uid or pvc.metadata.deletion_timestamp is not None:'
    after: 'pvc.metadata.uid != uid:'
  caught_by: ''

- name: An operation starts without a live check of its admission
  edits:
  - file: common/control/reconcile/live_checks.py
    before: await self._confirm_admission(step.admission)
    after: pass
  caught_by: ''

- name: A stale cache scales a StatefulSet down
  edits:
  - file: common/control/reconcile/executor.py
    before: await self._confirm_replicas(manifest, replicas)
    after: pass
  caught_by: ''

- name: A StatefulSet is deleted although its successor would be rejected
  edits:
  - file: common/control/reconcile/executor.py
    before: 'if delete.successor is not None:'
    after: 'if False:'
  caught_by: ''

- name: A deletion hits a newer object of the same name
  edits:
  - file: common/control/reconcile/executor.py
    before: uid=delete.uid, resource_version=version
    after: uid=None, resource_version=version
  caught_by: ''

- name: A foreign object of the same name is overwritten
  edits:
  - file: common/kube/ownership.py
    before: require_owned(manifest, live)
    after: pass
  caught_by: ''

- name: A foreign object with copied labels is deleted
  edits:
  - file: common/kube/ownership.py
    before: (APPLIED_HASH in found.annotations or owned)
    after: 'True'
  caught_by: ''

- name: Recreating a StatefulSet deletes its pods
  edits:
  - file: common/control/objects/storage.py
    before: resource_version, "Orphan", successor)
    after: resource_version, "Background", successor)
  caught_by: ''

- name: Objects are created in the middle of an import
  edits:
  - file: common/control/objects/inventory.py
    before: absent = missing(resource, world)
    after: absent = []
  caught_by: ''

- name: An invalid edit stops all healing
  edits:
  - file: common/control/spec/accepted_spec.py
    before: return None if accepted.spec is None else accepted
    after: return None
  caught_by: ''

- name: A forged annotation becomes the accepted spec
  edits:
  - file: common/control/spec/accepted_spec.py
    before: encoded if encoded and _digest(encoded) in digests else ""
    after: encoded
  caught_by: ''

- name: A StatefulSet keeps its Delete policy after the spec says Retain
  edits:
  - file: common/control/spec/retained.py
    before: manifest = _with_value(manifest, _POLICY_PATHS[policy], "Retain")
    after: pass
  caught_by: ''

- name: A deleted StatefulSet takes retained PVCs with it
  edits:
  - file: common/control/retention/act.py
    before: await self._release_pvcs(resource, live, await self._list_pvcs(key))
    after: pass
  caught_by: ''

- name: A degraded cluster is Ready
  edits:
  - file: common/control/reporting/readiness.py
    before: 'if degraded is not None and degraded["reason"] not in rules.tolerated:'
    after: 'if False:'
  caught_by: ''

- name: An edit becomes Ready although its step failed
  edits:
  - file: common/control/reporting/readiness.py
    before: return [c for c in conditions if c["type"] != READY] + kept
    after: return conditions
  caught_by: ''

- name: A second Job writes to the data volume of a stranded one
  edits:
  - file: common/control/stranded/rules.py
    before: return not runs_once and not _writes_to_data_volume(spec)
    after: return not runs_once
  caught_by: ''

- name: A copy lacks the NetworkPolicies of its original
  edits:
  - file: common/control/isolation/copies.py
    before: 'if lost := _lost_policies(of_direction, labels, counterparts):'
    after: 'if lost := []:'
  caught_by: ''

- name: A rehearsal writes to the volumes of its original
  edits:
  - file: common/rehearsal/pod_isolation.py
    before: 'if volume.keys() <= _PRIVATE_VOLUME_FIELDS or _is_read_only(volume, spec):'
    after: 'if True:'
  caught_by: ''

- name: The end of a rehearsal deletes a foreign PVC
  edits:
  - file: common/rehearsal/cleanup.py
    before: return ordinal.isdecimal() and prefix in observed.record.claim_prefixes
    after: return True
  caught_by: ''

- name: The previous CA is removed while certificates depend on it
  edits:
  - file: common/certificates/rules.py
    before: kept = set(ca.trusted).difference(due)
    after: kept = set(ca.trusted)
  caught_by: ''

- name: A new CA signs before every pod trusts it
  edits:
  - file: common/certificates/rules.py
    before: return ca.key_id if context.all_trust or not observed.rotating else ""
    after: return ca.key_id
  caught_by: ''

- name: A certificate with a forged signature is trusted
  edits:
  - file: common/certificates/verify.py
    before: |-
      except InvalidSignature:
              return False
    after: |-
      except InvalidSignature:
              return True
  caught_by: ''

- name: Any namespace gets a user of the cluster
  edits:
  - file: common/users/policy.py
    before: 'if allowed is None and namespace != cluster.metadata.namespace:'
    after: 'if False:'
  caught_by: ''

- name: A user gets more permissions than its namespace is allowed
  edits:
  - file: common/users/policy.py
    before: 'if allowed is not None and (field := self.excess(user.spec, allowed)):'
    after: 'if field := "":'
  caught_by: ''

- name: A support report shows the values of environment variables
  edits:
  - file: common/cli/report/redaction.py
    before: result[key] = self._setting(str(value.get("name", "")), item, depth)
    after: result[key] = item
  caught_by: ''
