import pytest

from common.cli.preview.diff import HIDDEN, changes


def diff(before, after, **options):
    return [(change.field, change.before, change.after) for change in changes(before, after, **options)]


def test_list_items_are_matched_by_name():
    before = {"nodes": [{"name": "hot", "count": 1}, {"name": "warm", "count": 2}]}
    after = {"nodes": [{"name": "warm", "count": 3}, {"name": "cold"}]}
    assert diff(before, after) == [
        ("nodes[hot].count", 1, None),
        ("nodes[warm].count", 2, 3),
        ("nodes[cold]", None, {}),
    ]


def test_reordered_items_are_a_change():
    a = {"name": "a", "v": 1}
    b = {"name": "b", "v": 1}
    assert diff({"env": [a, b]}, {"env": [b, a]}) == [("env (order)", ["a", "b"], ["b", "a"])]


def test_empty_selector_differs_from_none():
    assert diff({}, {"ruleSelector": {}}) == [("ruleSelector", None, {})]


def test_keys_with_dots_are_bracketed():
    assert diff({"labels": {}}, {"labels": {"a.io/b": "c"}}) == [("labels[a.io/b]", None, "c")]


@pytest.mark.parametrize(
    "spec",
    [
        {"snapshot": {"repo-authentication": {"Secret-Key": "hunter2", "acess-key": "hunter2"}}},
        {"env": [{"name": "AWS_SECRET_ACCESS_KEY", "value": "hunter2"}]},
        {"remoteWrite": [{"url": "https://user:hunter2@example.com"}]},
        {"remoteWrite": [{"bearerToken": "hunter2", "headers": {"X-Api-Key": "hunter2"}}]},
        {"java-options": "-Djavax.net.ssl.keyStorePassword=hunter2"},
        {"annotations": {"triad.dev/last-accepted-spec": "hunter2"}},
        {"args": ["--token=hunter2"]},
        {"snapshot": [1, {"password": "hunter2"}]},
    ],
    ids=str,
)
def test_credentials_are_hidden(spec):
    for before, after in (({}, spec), (spec, {}), (dict.fromkeys(spec, "other type"), spec)):
        assert HIDDEN in str(diff(before, after))
        assert "hunter2" not in str(diff(before, after))


def test_references_to_secrets_are_shown():
    spec = {"secretName": "s3", "configSecret": "am", "password": {"name": "db", "key": "root"}}
    assert [after for _, _, after in diff({}, {"spec": spec})] == ["s3", "am", "db", "root"]


def test_all_values_can_be_hidden():
    assert diff({"data": {"a": "1"}}, {"data": {"a": "2"}}, hide=True) == [("data.a", HIDDEN, HIDDEN)]
