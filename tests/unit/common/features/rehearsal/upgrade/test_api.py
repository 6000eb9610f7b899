"""The rehearsal annotations of a Prometheus."""

import pytest

from common.features.rehearsal.upgrade.api import is_required, read_settings
from common.keys.user_keys import REHEARSAL, REHEARSAL_CHECK
from common.resources.decode import decode
from prom_operator.api.v1 import KIND


def server(settings, check=""):
    return decode(KIND, {"metadata": {"name": "db", "annotations": {REHEARSAL: settings, REHEARSAL_CHECK: check}}})


def test_both_annotations_are_read():
    settings = read_settings(server("{beforeUpgrade: true, members: 1}", "{image: example.com/check}"))
    assert (settings.before_upgrade, settings.members, settings.check.image) == (True, 1, "example.com/check")


@pytest.mark.parametrize(
    ("settings", "check", "expected"),
    [
        ("{beforeUpgarde: true}", "", "beforeUpgarde"),
        ("true", "", "such as {beforeUpgrade: true}"),
        ("{check: {image: example.com/check}}", "", "Move check"),
        ("{beforeUpgrade: true}", "{", "not valid YAML"),
    ],
)
def test_a_mistake_lets_no_upgrade_through(settings, check, expected):
    assert expected in read_settings(server(settings, check))
    assert is_required(server(settings, check))
