- name: A running cluster gets the default class
  edits:
  - file: common/features/classes/choice.py
    before: "if observed.has_data:\n        return \"\""
    after: "if False:\n        return \"\""
  caught_by: tests/unit/common/features/classes/test_choice.py::test_only_a_new_cluster_gets_the_default_class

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
    before: (one for one in found if one not in known)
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
