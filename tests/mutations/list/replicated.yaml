- name: A member restarts while another is unhealthy
  edits:
  - file: common/replicated/rollout.py
    before: |-
      if observed.blocker:
              unhealthy
    after: |-
      if False:
              unhealthy
  caught_by: ''

- name: The leader restarts before its followers
  edits:
  - file: common/replicated/rollout.py
    before: 'return sorted(descending, key=lambda member: app.is_leader(observed, member))'
    after: 'return sorted(descending, key=lambda member: not app.is_leader(observed, member))'
  caught_by: ''

- name: A pod restarts before the StatefulSet has its new template
  edits:
  - file: common/replicated/rollout.py
    before: |-
      if not _is_deployed(app, observed):
              return wait(
    after: |-
      if False:
              return wait(
  caught_by: ''

- name: A scale-down removes the leader
  edits:
  - file: common/replicated/scaling.py
    before: return replace(removal, obstacle=ANOTHER_LEADER)
    after: return removal
  caught_by: ''

- name: A scale-down removes a member while another is unhealthy
  edits:
  - file: common/replicated/scaling.py
    before: 'if blocker := observed.blocker_without(last):'
    after: 'if blocker := "":'
  caught_by: ''

- name: The PVC of a removed member is deleted while the others are unhealthy
  edits:
  - file: common/replicated/scaling.py
    before: 'if observed.blocker:'
    after: 'if False:'
  caught_by: ''

- name: A volume is replaced before the extra member has joined
  edits:
  - file: common/replicated/moves.py
    before: 'if len(observed.members) <= observed.spec.size:'
    after: 'if False:'
  caught_by: ''

- name: A volume is replaced while another member is unhealthy
  edits:
  - file: common/replicated/moves.py
    before: 'if blocker := observed.blocker_without(member):'
    after: 'if blocker := "":'
  caught_by: ''

- name: The data is moved to volumes that are too small
  edits:
  - file: common/replicated/moves.py
    before: return fit_problem(needed, move.target, "spec.storage.size")
    after: return None
  caught_by: ''

- name: A cluster that does not serve is Available
  edits:
  - file: common/replicated/status.py
    before: 'if operations.is_serving(app, observed):'
    after: 'if True:'
  caught_by: ''
