import pytest

from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.kube.objects import ObjectMeta
from common.workload.copies import COPY_OF, is_copy
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name


@pytest.mark.parametrize(
    ("name", "annotations", "expected"),
    [
        ("old", {COPY_OF: "db"}, True),
        ("db", {COPY_OF: "db"}, True),
        (copy_name("u1"), {REHEARSAL_UID: "u1"}, True),
        ("old", {CREATED_BY_RESTORE: "u1"}, False),
        ("old", {COPY_OF: ""}, False),
        ("db", {REHEARSAL_UID: "u1"}, False),
    ],
)
def test_only_a_marked_cluster_is_a_copy(name, annotations, expected):
    assert is_copy(ObjectMeta(name=name, annotations=annotations)) is expected
