"""The parts of the production profile that need no cluster. tests/production has the rest."""

import pytest

from deploy.local import settings
from deploy.local.admission import mutations
from deploy.local.images.mirror import MIRROR, mirrored
from deploy.local.shell import Trouble


@pytest.mark.parametrize(
    ("reference", "path"),
    [
        ("busybox:1.36", "docker.io/library/busybox:1.36"),
        ("opensearchproject/opensearch:3.4.0", "docker.io/opensearchproject/opensearch:3.4.0"),
        ("quay.io/coreos/etcd:v3.6.16", "quay.io/coreos/etcd:v3.6.16"),
        ("localhost/app", "localhost/app"),
        ("registry:5000/app", "registry-5000/app"),
    ],
)
def test_image_is_moved_to_the_mirror_once(reference, path):
    assert mirrored(reference) == mirrored(mirrored(reference)) == MIRROR + path


def test_nested_templates_are_mutated():
    pod = {"metadata": {"labels": {"app": "db"}}, "spec": {"initContainers": [{"image": "busybox"}]}}
    cron_job = {"metadata": {"name": "db"}, "spec": {"jobTemplate": {"spec": {"template": pod}}}}
    assert {step["path"]: step["value"] for step in mutations(cron_job)} == {
        "/metadata/labels": {"cost-center": "platform"},
        "/spec/jobTemplate/metadata": {"labels": {"cost-center": "platform"}},
        "/spec/jobTemplate/spec/template/metadata/labels": {"app": "db", "cost-center": "platform"},
        "/spec/jobTemplate/spec/template/spec/initContainers/0/image": mirrored("busybox"),
    }


def test_cluster_keeps_its_profile_and_release(tmp_path, monkeypatch):
    monkeypatch.setenv("TRIAD_STATE", str(tmp_path))
    for variable in ("PROFILE", "KUBERNETES"):
        monkeypatch.delenv(variable, raising=False)
    assert settings.chosen("shop") == ("plain", "1.34")
    settings.allocate("shop", lambda _: True, profile="production", kubernetes="1.30")
    assert settings.chosen("shop") == ("production", "1.30")
    monkeypatch.setenv("KUBERNETES", "1.37")
    with pytest.raises(Trouble, match=r"created with 1\.30"):
        settings.chosen("shop")
    monkeypatch.setenv("PROFILE", "strict")
    with pytest.raises(Trouble, match="use one of plain, production"):
        settings.chosen("other")
