"""What docs/installation.md assumes that the reader has: a cluster, a registry, a bucket and the tools."""

import os
import shutil
import ssl
import subprocess
import urllib.request

import pytest
import yaml

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from deploy.local import conda, containerd, debian, settings
from deploy.local.images.base import certificate_entries
from deploy.local.images.oci import Entry, folder_entries, write_layer
from deploy.local.images.operators import PYTHON_VERSION
from deploy.local.shell import run
from deploy.local.tools import tool
from tests.e2e.bucket import Bucket
from tests.support.ports import free_port

BASE_PACKAGES = ("libstdc++6", "dash", "coreutils")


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
def certificate(instance, tmp_path_factory):
    """The registry's self-signed certificate. Its key is next to it."""
    folder = tmp_path_factory.mktemp("tls")
    command = "openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=registry -keyout tls.key -out tls.crt -addext"
    run([*command.split(), f"subjectAltName=IP:{instance.host_address}"], cwd=folder)
    return folder / "tls.crt"


@pytest.fixture(scope="session")
def registry(instance, certificate, tmp_path_factory):
    """The address of a real registry on this machine's end of the link to the cluster."""
    folder = tmp_path_factory.mktemp("registry")
    root = debian.unpack(["docker-registry"], folder)  # installing the package would start a system service
    address = f"{instance.host_address}:{free_port()}"
    http = {"addr": address, "tls": {"certificate": str(certificate), "key": str(certificate.with_suffix(".key"))}}
    storage = {"filesystem": {"rootdirectory": str(folder / "data")}}
    config = folder / "config.yaml"
    config.write_text(yaml.safe_dump({"version": 0.1, "http": http, "storage": storage}))
    trusted = containerd.registry_hosts(instance) / address
    trusted.mkdir(parents=True)
    shutil.copy(certificate, trusted / "ca.crt")

    def serving():
        context = ssl.create_default_context(cafile=certificate)
        with urllib.request.urlopen(f"https://{address}/v2/", timeout=5, context=context) as response:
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
def workstation(registry, certificate, tmp_path_factory):
    """The environment of a machine with helm, kubectl and buildah, no Docker engine, and a base image."""
    debian.install({"buildah": "buildah"})
    folder = tmp_path_factory.mktemp("workstation")
    (folder / "storage.conf").write_text(
        f'[storage]\ndriver = "overlay"\ngraphroot = "{folder}/images"\nrunroot = "{folder}/run"\n'
        '[storage.options.overlay]\nskip_mount_home = "true"\n'
    )
    environment = os.environ | {
        "PATH": os.pathsep.join([str(tool("helm").parent), str(tool("kubectl").parent), os.environ["PATH"]]),
        "KUBECACHEDIR": str(folder / "kubectl"),
        "DOCKER_HOST": f"unix://{folder}/absent.sock",
        "SSL_CERT_FILE": str(certificate),
        "CONTAINERS_STORAGE_CONF": str(folder / "storage.conf"),
        "BUILDAH_ISOLATION": "chroot",
        "BASE_IMAGE": f"{registry}/python:base",
    }
    try:
        _push_base_image(folder, environment)
        yield environment
    finally:
        run(["buildah", "rm", "--all"], env=environment)  # a failed build leaves mounts in this test's storage


def _push_base_image(folder, environment):
    """conda-forge's Python stands in for the official Python image, so that the test needs no public registry."""
    root = debian.unpack(BASE_PACKAGES, folder / "base")
    conda.create(root / "opt/python", [f"python={PYTHON_VERSION}", "pip"])
    (root / "usr/bin/python3").symlink_to("/opt/python/bin/python3")
    entries = [*folder_entries(root, ""), *certificate_entries(), Entry("tmp", mode=0o1777)]
    write_layer(entries, folder / "base.tar")
    command = """
        container=$(buildah from scratch)
        buildah add --quiet "$container" base.tar /
        buildah push --quiet "$(buildah commit --quiet --rm "$container")" "docker://$BASE_IMAGE"
    """
    run(["bash", "-ec", command], cwd=folder, env=environment)
