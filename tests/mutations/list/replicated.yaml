- name: A member restarts while another is unhealthy
  edits:
  - file: common/replicated/rollout.py
    before: |-
      if observed.blocker:
              unhealthy
    after: |-
      if False:
              unhealthy
  caught_by: tests/unit/common/replicated/test_analyze.py::test_a_rollout_restarts_the_leader_last_and_only_while_all_are_healthy

- name: The leader restarts before its followers
  edits:
  - file: common/replicated/rollout.py
    before: 'return sorted(descending, key=lambda member: app.is_leader(observed, member))'
    after: 'return sorted(descending, key=lambda member: not app.is_leader(observed, member))'
  caught_by: tests/unit/common/replicated/test_rollout.py::test_a_scale_down_that_needs_another_leader_delays_no_rollout

- name: A pod restarts before the StatefulSet has its new template
  edits:
  - file: common/replicated/rollout.py
    before: |-
      if not _is_deployed(app, observed):
              return wait(
    after: |-
      if False:
              return wait(
  caught_by: tests/unit/common/replicated/test_analyze.py::test_no_pod_is_deleted_before_the_stateful_set_has_the_new_template

- name: A scale-down removes the leader
  edits:
  - file: common/replicated/scaling.py
    before: return replace(removal, obstacle=ANOTHER_LEADER)
    after: return removal
  caught_by: tests/unit/common/replicated/test_analyze.py::test_scaling_down_keeps_the_leader_and_waits_for_the_others

- name: A scale-down removes a member while another is unhealthy
  edits:
  - file: common/replicated/scaling.py
    before: 'if blocker := observed.blocker_without(last):'
    after: 'if blocker := "":'
  caught_by: tests/unit/common/replicated/test_analyze.py::test_scaling_down_keeps_the_leader_and_waits_for_the_others

- name: The PVC of a removed member is deleted while the others are unhealthy
  edits:
  - file: common/replicated/scaling.py
    before: 'if observed.blocker:'
    after: 'if False:'
  caught_by: tests/unit/common/replicated/test_analyze.py::test_a_removed_volume_is_deleted_only_if_the_others_have_the_data[facts2-db-0-False-expected2]

- name: A volume is replaced before the extra member has joined
  edits:
  - file: common/replicated/moves.py
    before: 'if len(observed.members) <= observed.spec.size:'
    after: 'if False:'
  caught_by: tests/unit/common/replicated/test_analyze_guards.py::test_a_move_deletes_nothing_while_the_extra_member_cannot_be_added

- name: A volume is replaced while another member is unhealthy
  edits:
  - file: common/replicated/moves.py
    before: 'if blocker := observed.blocker_without(member):'
    after: 'if blocker := "":'
  caught_by: tests/unit/common/replicated/test_analyze.py::test_a_move_recreates_the_stateful_set_and_spares_the_leader

- name: The data is moved to volumes that are too small
  edits:
  - file: common/features/volumes/moves.py
    before: 'if needed <= group.volume.size:'
    after: 'if True:'
  caught_by: tests/unit/common/replicated/test_analyze_guards.py::test_a_move_checks_the_class_and_the_fit_before_each_volume

- name: A cluster that does not serve is Available
  edits:
  - file: common/replicated/status.py
    before: 'if operations.is_serving(app, observed):'
    after: 'if True:'
  caught_by: tests/unit/common/replicated/test_analyze.py::test_a_cluster_is_available_only_while_its_leader_is_healthy[facts1-False]
