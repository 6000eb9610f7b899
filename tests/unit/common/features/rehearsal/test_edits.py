import pytest

from common.features.rehearsal.edits import null_fields, omitted_fields


def isolated(spec):
    sets = [{**one, "count": min(one["count"], 2)} for one in spec.get("sets", ())]
    return {"version": spec.get("version"), "sets": sets}


@pytest.mark.parametrize(
    ("before", "after", "omitted"),
    [
        ({"version": "1"}, {"version": "2"}, []),
        ({"version": "1"}, {}, []),
        ({}, {"version": "2", "selector": {}}, ["spec.selector"]),
        ({"remote": {"url": "a"}}, {}, ["spec.remote"]),
        ({}, {"rehearsal": {"beforeUpgrade": True}}, []),
        ({"sets": [{"name": "a", "count": 3}]}, {"sets": [{"name": "a", "count": 3, "heap": 1}]}, []),
        ({"sets": [{"name": "a", "count": 1}]}, {"sets": [{"name": "a", "count": 5}]}, ["spec.sets.a.count"]),
    ],
)
def test_omitted_fields(before, after, omitted):
    assert omitted_fields((before, after), (isolated(before), isolated(after))) == omitted


def test_edit_without_a_version_omits_nothing_if_the_copy_keeps_the_running_one():
    running = {"version": "1"}
    assert omitted_fields((running, {}), (running, running)) == []


def test_null_has_a_meaning_only_inside_a_pod_template():
    spec = {"image": None, "jobs": {"podTemplate": None}, "podTemplate": {"spec": {"affinity": None}}}
    assert null_fields(spec) == ["spec.podTemplate.spec.affinity"]
