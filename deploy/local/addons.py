"""Cluster add-ons: DNS, StorageClasses, the NetworkPolicy enforcer, and an S3 server if its image is selected."""

from __future__ import annotations

import json
from collections.abc import Collection
from string import Template

from . import kubectl
from .images import programs
from .node import CONTROL_PLANE_ROLE
from .settings import SOURCE, Instance
from .shell import Trouble, run

FOLDER = SOURCE / "manifests"
ALWAYS = ("coredns", "storage")
BY_IMAGE = {programs.S3: "s3"}
# The images of the add-on pods.
NEEDED = {programs.PAUSE, programs.BUSYBOX, programs.COREDNS, programs.NETWORK_POLICIES, *BY_IMAGE}
TIMEOUT = "240s"


def manifest(instance: Instance, images: Collection[str]) -> str:
    """Render the add-ons for this instance as one YAML stream."""
    names = [*ALWAYS, *(name for image, name in BY_IMAGE.items() if image in images)]
    if instance.multi_node:
        names.append("network-storage")
    if instance.production:
        names += ("ext4-storage", "network-policies")
    texts = [(FOLDER / f"{name}.yaml").read_text() for name in names]
    text = "---\n".join(texts)
    if instance.multi_node:
        # Add-ons stay on the control plane node, so that they survive the loss of any worker. These are not template
        # variables, because the demo applies s3.yaml as it is.
        selector = json.dumps({"kubernetes.io/hostname": instance.name})
        tolerations = json.dumps([{"key": CONTROL_PLANE_ROLE, "effect": "NoSchedule"}])
        text = text.replace("nodeSelector: {}", f"nodeSelector: {selector}")
        text = text.replace("tolerations: []", f"tolerations: {tolerations}")
    return Template(text).substitute(
        dns_address=instance.dns_address,
        binding_mode="WaitForFirstConsumer" if instance.multi_node else "Immediate",
    )


def apply(instance: Instance, images: Collection[str]) -> None:
    """Apply the add-ons. This is idempotent."""
    options = ["--server-side", "--force-conflicts", "--field-manager=local-cluster"]
    run(kubectl.words(instance, "apply", *options, "-f", "-"), stdin=manifest(instance, images))


def wait(instance: Instance) -> None:
    """Wait until all add-on Deployments are available."""
    command = kubectl.words(instance, "--namespace=kube-system")
    try:
        run([*command, "wait", "--for=condition=Available", f"--timeout={TIMEOUT}", "deployment", "--all"])
    except Trouble as error:
        raise Trouble(f"{error}\n{run([*command, 'describe', 'pods'])[-3000:]}") from error
