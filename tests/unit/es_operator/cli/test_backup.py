import pytest

from common.cli.features.backup import Place, RestoreRequest, Subject
from common.features.backups.api import Destination
from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from es_operator.cli import APPLICATION
from es_operator.cli.backup import BACKUP
from tests.support.es.observations import spec_of


@pytest.mark.parametrize(
    ("target", "anonymous_access", "fields", "is_plain"),
    [
        ("logs", True, {}, True),
        ("logs", False, {}, False),
        ("logs", True, {"tls": {"mode": "Own"}}, False),
        ("copy", True, {}, False),
    ],
)
def test_only_a_lost_opensearch_cluster_without_tls_comes_back_without(target, anonymous_access, fields, is_plain):
    subject = Subject(APPLICATION, APPLICATION.clusters[0], "ns", "logs")
    place = Place(Destination(bucket="backups"), "the flags")
    snapshot = StoredSnapshot(name="last", prefix="ns/logs", time="", state=COMPLETE, anonymous_access=anonymous_access)
    template = spec_of(version="2.19.4", distribution="opensearch", **fields)
    request = RestoreRequest(subject, place, [snapshot], target, template, {}, 0.0)
    expected = template | {"tls": {"mode": "Disabled"}} if is_plain else None
    assert BACKUP.restore_fields(request).get("template") == expected
    assert ("Security" in dict(BACKUP.restore_effects(None, request))) is is_plain
