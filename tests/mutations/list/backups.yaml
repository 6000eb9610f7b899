- name: An unreadable bucket counts as empty
  edits:
  - file: common/snapshot/lineage/decision.py
    before: return Decision(action=Action.WAIT, unreadable=unreadable)
    after: return Decision(action=Action.START_EMPTY)
  caught_by: ''

- name: A cluster starts empty although unusable backups exist
  edits:
  - file: common/snapshot/lineage/decision.py
    before: 'if lineage.backups:'
    after: 'if False:'
  caught_by: ''

- name: One of two diverged branches is restored without asking
  edits:
  - file: common/snapshot/lineage/decision.py
    before: if diverged or promotion is not None else decision
    after: if promotion is not None else decision
  caught_by: ''

- name: A superseded cluster comes back beside its promoted standby
  edits:
  - file: common/snapshot/lineage/decision.py
    before: if diverged or promotion is not None else decision
    after: if diverged else decision
  caught_by: ''

- name: A standby is promoted although the branches diverged
  edits:
  - file: common/snapshot/lineage/decision.py
    before: in_doubt = intent.promote and diverged
    after: in_doubt = False
  caught_by: ''

- name: A recovery takes backups that an ancestor stored after the fork
  edits:
  - file: common/snapshot/lineage/decision.py
    before: return is_own and in_time and
    after: return is_own and
  caught_by: ''

- name: A cluster of another name writes to the prefix
  edits:
  - file: common/snapshot/lineage/ownership.py
    before: 'if str(owner) != str(marker):'
    after: 'if False:'
  caught_by: ''

- name: An unrelated cluster of the same name takes over the prefix
  edits:
  - file: common/snapshot/lineage/ownership.py
    before: if is_related and restored >= lineage.restored_at(theirs) else None
    after: if restored >= lineage.restored_at(theirs) else None
  caught_by: ''

- name: Data that a backup failed to save counts as deleted
  edits:
  - file: common/snapshot/coverage.py
    before: return in_scope(name, scope) and name not in missing
    after: return in_scope(name, scope)
  caught_by: ''

- name: Retention deletes the only backup of some data
  edits:
  - file: common/snapshot/coverage.py
    before: piece.backup.taken > released_until]
    after: False]
  caught_by: ''

- name: Retention deletes the newest backup
  edits:
  - file: common/snapshot/retention.py
    before: if index > 0
    after: if index >= 0
  caught_by: ''

- name: Retention deletes one backup more than the spec allows
  edits:
  - file: common/snapshot/retention.py
    before: index >= count)
    after: index >= count - 1)
  caught_by: ''

- name: A running Job deletes backups that the spec now retains
  edits:
  - file: common/control/retention/act.py
    before: await self._stop_jobs(key, resource, retained)
    after: pass
  caught_by: ''

- name: The copy of a stopped source loses its history
  edits:
  - file: common/snapshot/programs/copy_retention.py
    before: min(good[0].taken, now))
    after: now)
  caught_by: ''

- name: A copy keeps only empty backups
  edits:
  - file: common/snapshot/programs/copy_retention.py
    before: needed.add(next((one for one in good if not one.empty), good[0]).key)
    after: pass
  caught_by: ''

- name: A backup with a wrong checksum passes as intact
  edits:
  - file: common/snapshot/programs/verification.py
    before: 'if manifest is not None and hashed.sha256 != manifest.sha256:'
    after: 'if False:'
  caught_by: ''

- name: An empty file passes as a backup
  edits:
  - file: common/snapshot/programs/verification.py
    before: 'if not hashed.size:'
    after: 'if False:'
  caught_by: ''

- name: Backups are stored in plaintext if the Secret lacks its key
  edits:
  - file: common/snapshot/streams/encryption.py
    before: 'if not current:'
    after: 'if False:'
  caught_by: ''
