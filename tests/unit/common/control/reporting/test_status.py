from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from common.control.reporting.status import merge_patch, status_patch

scalars = st.booleans() | st.integers(-5, 5) | st.text(max_size=3)
values = st.recursive(
    scalars | st.lists(scalars, max_size=2), lambda inner: st.dictionaries(st.sampled_from("abcd"), inner, max_size=3)
)
objects = st.dictionaries(st.sampled_from("abcd"), values, max_size=4)


def apply(target: Any, patch: Any) -> Any:
    """Apply a merge patch as specified in RFC 7396, section 2."""
    if not isinstance(patch, dict):
        return patch
    result = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            result.pop(name, None)
        else:
            result[name] = apply(result.get(name), value)
    return result


@given(objects, objects)
def test_the_patch_turns_before_into_after(before, after):
    assert apply(before, merge_patch(before, after)) == after


@given(objects)
def test_equal_objects_give_an_empty_patch(same):
    assert merge_patch(same, dict(same)) == {}


def test_the_patch_contains_only_the_differences():
    assert merge_patch({"size": 3, "phase": "Running"}, {"size": 3, "phase": "Scaling"}) == {"phase": "Scaling"}
    assert merge_patch({"gone": 1}, {}) == {"gone": None}
    assert merge_patch({}, {"absent": None}) == merge_patch({"absent": None}, {"absent": None}) == {}


def test_conditions_are_written_only_if_more_than_their_order_differs():
    available = {"type": "Available", "status": "True"}
    reconciled = {"type": "Reconciled", "status": "True"}
    before = {"conditions": [available, reconciled]}
    assert status_patch(before, {"conditions": [reconciled, available]}) == {}
    assert status_patch(before, {"conditions": [reconciled, available], "size": 3}) == {"size": 3}
    changed = {"conditions": [reconciled, {**available, "status": "False"}]}
    assert status_patch(before, changed) == changed
