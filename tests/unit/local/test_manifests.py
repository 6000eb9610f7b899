"""Add-on manifests, certificates and component configuration."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from deploy.local import addons, components, node, pki
from deploy.local.builds import Build
from deploy.local.images import programs
from deploy.local.settings import Instance


@pytest.fixture
def instance(tmp_path: Path) -> Instance:
    return Instance("shop", 3, tmp_path)


def documents(instance: Instance, images: set[str]) -> list[dict[str, Any]]:
    return list(yaml.safe_load_all(addons.manifest(instance, images)))


def test_dns_service_address_matches_kubelet_config(instance: Instance) -> None:
    services = [one for one in documents(instance, set()) if one["kind"] == "Service"]
    assert [service["spec"]["clusterIP"] for service in services] == [str(instance.dns_address)]
    assert node.kubelet_config(instance)["clusterDNS"] == [str(instance.dns_address)]


def test_default_storage_class_allows_expansion(instance: Instance) -> None:
    classes = [one for one in documents(instance, set()) if one["kind"] == "StorageClass"]
    assert [one["metadata"]["name"] for one in classes] == ["standard"]
    assert classes[0]["allowVolumeExpansion"] is True
    assert classes[0]["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"] == "true"


def test_s3_server_is_installed_only_with_its_image(instance: Instance) -> None:
    def names(images: set[str]) -> set[str]:
        return {one["metadata"]["name"] for one in documents(instance, images)}

    assert "s3" not in names({programs.PAUSE})
    assert "s3" in names({programs.S3})


def test_pods_of_the_addons_use_only_images_that_are_imported_before_them(instance: Instance) -> None:
    deployments = [one for one in documents(instance, {programs.S3}) if one["kind"] == "Deployment"]
    used = {c["image"] for one in deployments for c in one["spec"]["template"]["spec"]["containers"]}
    assert len(used) == 2
    assert used <= addons.NEEDED


def test_kubeconfig_refers_to_credentials_by_path(instance: Instance) -> None:
    pki.kubeconfig(instance, "admin", instance.kubeconfig)
    config = yaml.safe_load(instance.kubeconfig.read_text())
    user = config["users"][0]["user"]
    cluster = config["clusters"][0]["cluster"]
    assert set(user) == {"client-certificate", "client-key"}
    assert cluster == {"server": instance.server, "certificate-authority": f"{instance.folder}/pki/ca.crt"}
    assert config["current-context"] == config["contexts"][0]["name"]


def test_kubeconfig_is_replaced_atomically(instance: Instance) -> None:
    """Parallel test workers each run `up` while the others read the file."""
    instance.kubeconfig.write_text("previous")
    with instance.kubeconfig.open() as reader:
        pki.kubeconfig(instance, "admin", instance.kubeconfig)
        assert reader.read() == "previous"
    assert yaml.safe_load(instance.kubeconfig.read_text())["kind"] == "Config"
    assert instance.kubeconfig.stat().st_mode & 0o777 == 0o600

    assert all(path.stat().st_mode & 0o077 == 0 for path in (instance.folder / "pki").glob("*.key"))


def test_kubelet_uses_the_instance_cgroup_and_directory(instance: Instance) -> None:
    config = node.kubelet_config(instance)
    assert config["cgroupRoot"] == "/triad-shop"
    assert json.dumps(config).count(str(instance.folder)) >= 5
    assert "/var/lib/kubelet" not in json.dumps(config)


def test_every_kubernetes_binary_is_linked(instance: Instance, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Build, "output", instance.folder / "built")
    components.link_programs(instance)
    components.link_programs(instance)
    links = {path.name: path.readlink() for path in (instance.folder / "bin").iterdir()}
    assert set(links) == set(components.PROGRAMS)
    assert set(links.values()) == {instance.folder / "built" / "kubernetes"}
