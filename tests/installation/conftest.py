"""What docs/installation.md assumes that the reader has: a cluster, a registry, a bucket and the tools."""

import os
import subprocess
import urllib.request

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from deploy.local import containerd, debian, settings
from deploy.local.images.base import certificate_entries
from deploy.local.images.oci import Entry, Image, folder_entries, write_archive, write_layer
from deploy.local.tools import tool
from tests.e2e.bucket import Bucket
from tests.ports import free_port

BASE_PACKAGES = ("python3", "python3-pip", "libstdc++6", "dash", "coreutils")


@pytest.fixture(scope="session")
def instance():
    found = settings.instance_of(os.environ.get("KUBECONFIG", ""))
    assert found, "These tests need a local cluster without operators. Run `make install-test`."
    return found


@pytest.fixture(scope="session")
def cluster(instance):
    cluster = Cluster(str(instance.kubeconfig))
    yield cluster
    cluster.close()


@pytest.fixture(scope="session")
def bucket(cluster):
    bucket = Bucket(cluster, "installation")
    bucket.create()
    return bucket


@pytest.fixture(scope="session")
def registry(instance, tmp_path_factory):
    """The address of a real registry, with plain HTTP, on this machine's end of the link to the cluster."""
    folder = tmp_path_factory.mktemp("registry")
    root = debian.unpack(["docker-registry"], folder)  # installing the package would start a system service
    address = f"{instance.host_address}:{free_port()}"
    config = folder / "config.yaml"
    config.write_text(
        f"version: 0.1\nhttp: {{addr: '{address}'}}\nstorage: {{filesystem: {{rootdirectory: '{folder}/data'}}}}\n"
    )
    hosts = containerd.registry_hosts(instance) / address / "hosts.toml"
    hosts.parent.mkdir(parents=True)
    hosts.write_text(f'server = "http://{address}"\n[host."http://{address}"]\n')

    def serving():
        with urllib.request.urlopen(f"http://{address}/v2/", timeout=5) as response:
            return State(response.status == 200, response.reason)

    with (
        (folder / "log").open("w") as log,
        subprocess.Popen([root / "usr/bin/docker-registry", "serve", config], stdout=log, stderr=log) as server,
    ):
        try:
            eventually(serving, 30, "the registry")
            yield address
        finally:
            server.kill()


@pytest.fixture(scope="session")
def workstation(registry, tmp_path_factory):
    """The environment of a machine with helm, kubectl and buildah, no Docker engine, and a base image."""
    debian.install({"buildah": "buildah"})
    folder = tmp_path_factory.mktemp("workstation")
    (folder / "registries.conf").write_text(f'[[registry]]\nlocation = "{registry}"\ninsecure = true\n')
    (folder / "storage.conf").write_text(
        f'[storage]\ndriver = "overlay"\ngraphroot = "{folder}/images"\nrunroot = "{folder}/run"\n'
        '[storage.options.overlay]\nskip_mount_home = "true"\n'
    )
    environment = os.environ | {
        "PATH": os.pathsep.join([str(tool("helm").parent), str(tool("kubectl").parent), os.environ["PATH"]]),
        "KUBECACHEDIR": str(folder / "kubectl"),
        "DOCKER_HOST": f"unix://{folder}/absent.sock",
        "CONTAINERS_REGISTRIES_CONF": str(folder / "registries.conf"),
        "CONTAINERS_STORAGE_CONF": str(folder / "storage.conf"),
        "BUILDAH_ISOLATION": "chroot",
        "BASE_IMAGE": f"{registry}/python:debian",
    }
    _push_base_image(folder, environment)
    return environment


def _push_base_image(folder, environment):
    """Debian's Python stands in for the official Python image, so that the test needs no public registry."""
    root = debian.unpack(BASE_PACKAGES, folder / "base")
    entries = [*folder_entries(root, ""), *certificate_entries(), Entry("tmp", mode=0o1777)]
    image = Image(("localhost/base:latest",), (write_layer(entries, folder / "layer.tar"),))
    with (folder / "base.tar").open("wb") as archive:
        write_archive([image], archive)
    command = 'buildah push -q "$(buildah pull -q oci-archive:base.tar)" "docker://$BASE_IMAGE"'
    subprocess.run(["bash", "-c", command], cwd=folder, env=environment, check=True)
