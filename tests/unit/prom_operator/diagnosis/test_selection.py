import msgspec
import pytest

from prom_operator.api.shared import LabelSelector
from prom_operator.diagnosis.selection import label_edits


@pytest.mark.parametrize(
    ("selector", "edits"),
    [
        ({"matchLabels": {"team": "a", "release": "x"}}, ["release=x"]),
        ({"matchLabels": {"release": "two words"}}, ["'release=two words'"]),
        ({"matchExpressions": [{"key": "release", "operator": "In", "values": ["x", "y"]}]}, ["release=x"]),
        ({"matchExpressions": [{"key": "scrape", "operator": "Exists"}]}, ["scrape=true"]),
        ({"matchLabels": {"team": "b", "release": "x"}}, []),
        ({"matchExpressions": [{"key": "team", "operator": "DoesNotExist"}]}, []),
    ],
)
def test_remedy_only_adds_labels(selector, edits):
    assert label_edits(msgspec.convert(selector, LabelSelector), {"team": "a"}) == edits
