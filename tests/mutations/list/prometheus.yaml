- name: All shards restart at once
  edits:
  - file: prom_operator/server/rules/rollout.py
    before: waiting = changing - down - (set() if rolling else {first})
    after: waiting = set()
  caught_by: ''

- name: Relabeling a copy deletes its PVCs
  edits:
  - file: prom_operator/server/rules/rollout.py
    before: 'if shard.deletes_pvcs and shard.claim_templates:'
    after: 'if False:'
  caught_by: ''

- name: A rollout restarts the last live replica
  edits:
  - file: prom_operator/server/rules/last_replica.py
    before: 'if ready.isdisjoint(others) or warming_up:'
    after: 'if warming_up:'
  caught_by: ''

- name: A retained shard is deleted before its period has passed
  edits:
  - file: prom_operator/server/rules/shard_retention.py
    before: 'elif observed.now >= since + period and not observed.edit_rejected:'
    after: 'elif not observed.edit_rejected:'
  caught_by: ''

- name: A retained shard is deleted while an edit is rejected
  edits:
  - file: prom_operator/server/rules/shard_retention.py
    before: 'elif observed.now >= since + period and not observed.edit_rejected:'
    after: 'elif observed.now >= since + period:'
  caught_by: ''

- name: A StatefulSet changes while its PVC is terminating
  edits:
  - file: prom_operator/server/rules/storage.py
    before: 'if name in blocked:'
    after: 'if False:'
  caught_by: ''

- name: A started rollout goes on while a PVC is terminating
  edits:
  - file: prom_operator/server/rules/storage.py
    before: steps = list(_pause_rollouts(observed))
    after: steps = []
  caught_by: ''

- name: Hibernation stops the pods under a snapshot that has just started
  edits:
  - file: prom_operator/server/rules/hibernation.py
    before: admitted_steps([step], observed.key, operation) if stateful_set_of(step) else [step]
    after: '[step]'
  caught_by: ''

- name: A move deletes the old PVC without copying its data
  edits:
  - file: prom_operator/server/rules/moves.py
    before: return stopping or _run(observed, move, "copy") or _record(
    after: return stopping or _record(
  caught_by: ''

- name: A move deletes the old PVC although the server has run on it again
  edits:
  - file: prom_operator/server/rules/moves.py
    before: 'if stopping or not _is_desired(observed, move):'
    after: 'if not _is_desired(observed, move):'
  caught_by: ''

- name: A move deletes the staging PVC before the server has loaded its data
  edits:
  - file: prom_operator/server/rules/moves.py
    before: 'if expected and pod not in _ready_pods(observed):'
    after: 'if False:'
  caught_by: ''

- name: A move accepts a damaged copy of a file
  edits:
  - file: prom_operator/jobs/copy_volume.py
    before: 'if hashlib.file_digest(reader, "sha256").digest() != digest.digest():'
    after: 'if False:'
  caught_by: ''

- name: A restore overwrites a volume that has data
  edits:
  - file: prom_operator/jobs/restore_volume.py
    before: 'if found and not (is_marked and self._has_only_restored_files()):'
    after: 'if False:'
  caught_by: ''

- name: A damaged block file is restored
  edits:
  - file: prom_operator/jobs/blocks/store.py
    before: 'if hashed.sha256 != file.sha256:'
    after: 'if False:'
  caught_by: ''

- name: A damaged archive is restored
  edits:
  - file: prom_operator/jobs/restore_download.py
    before: 'if stream.sha256 != manifest.sha256:'
    after: 'if False:'
  caught_by: ''

- name: Retention deletes the blocks that a running Job holds
  edits:
  - file: prom_operator/jobs/blocks/collect.py
    before: '(("", float("inf")), (HOLD_SUFFIX, HOLD_SECONDS)):'
    after: '(("", float("inf")),):'
  caught_by: ''

- name: A copy scrapes and alerts with the configuration of its original
  edits:
  - file: prom_operator/controllers/prometheus/objects/rehearsal.py
    before: '"args": [f"{_CONFIG_FLAG}={_DIRECTORY}/{_FILE}", *_without_config_file(server.get("args") or ())],'
    after: '"args": list(server.get("args") or ()),'
  caught_by: ''
