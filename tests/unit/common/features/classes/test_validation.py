"""The mistakes that make a class invalid."""

import pytest

from common.features.classes.limits import allows_version
from common.resources.class_record import Limits
from common.resources.decode import decode
from etcd_operator.api.v1_class import KIND as ETCD
from prom_operator.api.v1_class import KIND as PROMETHEUS


def annotated(key, value):
    return {"defaults": {"prometheus": {"metadata": {"annotations": {key: value}}}}}


def problem(kind, spec):
    return decode(kind, {"metadata": {"name": "standard"}, "spec": spec}).problem


@pytest.mark.parametrize(
    ("kind", "spec", "message"),
    [
        (ETCD, {"defaults": {"verison": "3.6.16"}}, "defaults.verison: Unknown field. Did you mean version?"),
        (ETCD, {"defaults": {"storage": {"size": "large"}}}, "defaults.storage.size: Expected a quantity"),
        (ETCD, {"defaults": {"paused": True}}, "defaults.paused: Only a cluster itself"),
        (ETCD, {"defaults": {"version": "3.5.21"}, "limits": {"versions": ["3.6"]}}, "own limits do not allow it"),
        (ETCD, {"defaults": {"metadata": {"labels": {"a": "b"}}}}, "defaults.metadata.labels: Unknown field"),
        (PROMETHEUS, {"defaults": {"alertmanager": {"replicas": "3"}}}, "defaults.alertmanager.replicas: Expected"),
        (PROMETHEUS, {"defaults": {"prometheus": {"shards": 2}}}, "defaults.prometheus.shards: Only a cluster itself"),
        (PROMETHEUS, {"limits": {"alertmanager": {"backupsRequired": True}}}, "has no backups"),
        (PROMETHEUS, annotated("triad.dev/restore-from", "always"), "optional"),
        (PROMETHEUS, annotated("triad.dev/class", "other"), "Only a cluster itself"),
        (PROMETHEUS, annotated("example.com/team", "a"), "Expected an annotation of triad"),
    ],
)
def test_a_mistake_is_named(kind, spec, message):
    assert message in problem(kind, spec).message


def test_defaults_may_lack_required_fields():
    assert problem(ETCD, {"defaults": {"size": 5}}) is None
    assert problem(PROMETHEUS, annotated("triad.dev/restore-from", "optional")) is None


@pytest.mark.parametrize(
    ("version", "is_allowed"),
    [("3.6.16", True), ("v3.6.0", True), ("3.60.1", False), ("3.5.2", True), ("3.5.21", False), ("", False)],
)
def test_a_version_matches_by_whole_parts(version, is_allowed):
    assert allows_version(Limits(versions=("3.6", "v3.5.2")), version) is is_allowed
