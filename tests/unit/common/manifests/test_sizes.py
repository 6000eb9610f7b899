import pytest

from common.manifests.document import Document, Position
from common.manifests.sizes import check_size

KIB = 1024


@pytest.mark.parametrize(
    ("manifest", "error", "expected"),
    [
        ({"spec": "x" * 3400 * KIB}, True, "etcd stores at most 1,572,864"),
        ({"spec": "<" * 300 * KIB}, True, "etcd stores at most"),
        ({"kind": "ConfigMap", "data": {"a": "x" * 1025 * KIB}}, True, "holds at most 1,048,576"),
        ({"kind": "ConfigMap", "data": {"a": "<" * 600 * KIB}}, True, "accepts at most 3,145,728"),
        ({"metadata": {"annotations": {"a": "x" * 256 * KIB}}}, True, "the limit is 262,144"),
        ({"kind": "Secret", "data": {"a": "eHh4\n" * 340 * KIB}}, False, "--server-side"),
        ({"metadata": {"annotations": {"a": "x" * 130 * KIB}}}, False, "--server-side"),
    ],
)
def test_limit_is_named(manifest, error, expected):
    (finding,) = check_size(Document(manifest, "", Position(0)))
    assert finding.error == error
    assert expected in finding.message


def test_object_that_kubectl_can_copy_has_no_finding():
    assert not list(check_size(Document({"spec": "x" * 255 * KIB}, "", Position(0))))
