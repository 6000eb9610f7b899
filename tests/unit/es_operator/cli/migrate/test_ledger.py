"""The ledger reports the paths that nothing has consumed."""

import re

from es_operator.cli.migrate.ledger import ANY, Ledger, discard, take


def test_only_fields_with_a_known_value_are_consumed():
    ledger = Ledger()
    original = {"kind": "A", "spec": {"taken": 1, "same": "a1", "changed": "private", "any": [1], "off": False}}
    rest = ledger.track("A a", original)
    assert take(rest, "spec", "taken") == 1
    assert take(rest, "absent", "taken") is None
    discard(rest, {"spec": {"same": re.compile(r"a\d"), "changed": "default", "any": ANY}})
    assert ledger.remainder() == ["A a: spec.changed, spec.off"]
    assert len(original["spec"]) == 5


def test_list_items_are_reported_by_name():
    ledger = Ledger()
    rest = ledger.track("Pod", {"env": [{"name": "a", "value": 1}, {"name": "b", "value": 2, "x": 3}, {"name": "c"}]})
    discard(rest, {"env": [{"name": "b", "value": 2}, {"name": "a", "value": 1}]})
    assert ledger.remainder() == ["Pod: env[b].x, env[c]"]
