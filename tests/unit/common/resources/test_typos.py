import pytest

from common.resources.typos import corrected


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("storage_class_name", "storageClassName"),
        ("storge", "storage"),
        ("szie", "size"),
        ("retension", "retention"),
        ("serviceMonitorsSelector", "serviceMonitorSelector"),
        ("maintainanceWindows", "maintenanceWindows"),
    ],
)
def test_evident_typo_is_corrected(written, name):
    assert corrected(written, [name, "other"]) == name


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("minSize", "maxSize"),
        ("disableHttp2", "enableHttp2"),
        ("secureSkipVerify", "insecureSkipVerify"),
        ("include", "exclude"),
        ("async", "sync"),
        ("nodeSelector", "podSelector"),
        ("roleSelector", "ruleSelector"),
        ("httpsConfig", "httpConfig"),
        ("TLS14", "TLS13"),
        ("orders-2", "orders-1"),
        ("orders-a", "orders-b"),
        ("==", "!="),
    ],
)
def test_similar_name_is_no_typo(written, name):
    assert corrected(written, [name]) is None
    assert corrected(name, [written]) is None


def test_typo_of_two_names_is_not_guessed():
    assert corrected("labelz", ["label", "labels"]) is None
