"""`up`: build missing binaries and images, and start the components that are not running."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import (
    addons,
    cgroups,
    components,
    containerd,
    debian,
    disks,
    machine,
    network,
    node,
    pki,
    production,
    settings,
    workers,
)
from .builds import BUILDS, STORE, build_all, kubernetes_build
from .down import remove
from .images import catalogue
from .images.oci import Image
from .processes import running, start_module
from .progress import duration, say
from .settings import Instance
from .shell import Trouble

PARTS = ("control-plane", "node")


def chosen_parts() -> tuple[str, ...]:
    """Parse $PARTS. The default is the control plane and the node."""
    given = os.environ.get("PARTS", "").replace(",", " ").split() or list(PARTS)
    if unknown := sorted(set(given) - set(PARTS)):
        raise Trouble(f"PARTS={' '.join(unknown)}: known parts are {', '.join(PARTS)}")
    return PARTS if "node" in given else ("control-plane",)


def chosen_nodes() -> int | None:
    """`NODES`: how many nodes run applications, or None if it is not set."""
    given = os.environ.get("NODES")
    if not given:
        return None
    if given not in map(str, range(1, settings.MAX_WORKERS + 1)):
        raise Trouble(f"NODES={given}: use a number from 1 to {settings.MAX_WORKERS}")
    return int(given)


def up(parts: Sequence[str], nodes: int | None = None) -> Path:
    """Start the requested parts and return the kubeconfig path. Running components are not restarted."""
    if "node" not in parts and nodes not in (None, 1):
        raise Trouble(f"NODES={nodes} cannot be combined with PARTS=control-plane; unset one of them")
    name = settings.instance_name()
    profile, release = settings.chosen(name)
    restricted = profile == "production"
    if restricted and nodes not in (None, 1):
        raise Trouble(f"NODES={nodes} cannot be combined with PROFILE=production; unset one of them")
    machine.check_supported(node="node" in parts)
    started = time.monotonic()
    required = [*catalogue.NODE, *(["kube-network-policies"] if restricted else [])]
    recipes = catalogue.named([*required, *catalogue.chosen()]) if "node" in parts else []
    builds = [kubernetes_build(release), BUILDS[STORE], *catalogue.builds(recipes)]
    machine.check_disk(building=not all(build.built() for build in builds))
    build_all(dict.fromkeys(builds))
    if recipes:
        debian.install(debian.NODE_PACKAGES | (disks.PACKAGES if restricted else {}))
    images = catalogue.make(recipes)
    with settings.locked(name):
        instance = _prepare(name, nodes, profile, release)
        if recipes:
            _start_all(instance, _own_images(instance, images))
            if instance.multi_node:
                workers.start_all(instance, nodes or 0, images)
        else:
            components.start_control_plane(instance)
        if restricted:
            production.start(instance)
    say(f"cluster {name}: ready in {duration(time.monotonic() - started)} ({instance.server})")
    return instance.kubeconfig


def make_images(names: Sequence[str]) -> list[str]:
    """Build images and load them into the instance if it has a node. Running pods keep their old image."""
    machine.check_supported(node=True)
    machine.check_disk(building=True)
    images = catalogue.make(catalogue.named(names))
    name = settings.instance_name()
    with settings.locked(name):
        instance = settings.find(name)
        if instance and running(instance, "containerd"):
            containerd.import_images(instance, _own_images(instance, images))
            for worker in settings.workers(instance):
                containerd.deliver_images(worker, images)
    return [reference for image in images for reference in image.references]


def _own_images(instance: Instance, images: Sequence[Image]) -> list[Image]:
    """The images for the instance's own node, which runs only add-ons if there are workers."""
    return [image for image in images if not instance.multi_node or not addons.NEEDED.isdisjoint(image.references)]


def _prepare(name: str, nodes: int | None, profile: str, release: str) -> Instance:
    """Allocate the instance and set up its namespaces, certificates and binaries, after cleaning up any crash."""
    previous = settings.find(name)
    if previous and not running(previous, "namespaces"):
        say(f"cluster {name}: removing stale state from an earlier run")
        remove(previous)
    multi_node = nodes not in (None, 1)
    instance = settings.allocate(name, network.unused, multi_node=multi_node, profile=profile, kubernetes=release)
    if nodes is not None:
        workers.check_count(instance, nodes)
    if not running(instance, "namespaces"):
        say(f"cluster {name}: network {instance.veth}, pods {instance.pods}, services {instance.services}")
    cgroups.create(instance)
    network.create(instance)
    pki.make(instance)
    components.link_programs(instance)
    return instance


def _start_all(instance: Instance, images: Sequence[Image]) -> None:
    """Start the control plane and the node while images are imported. Add-ons start only after their images."""
    containerd.start_containerd(instance)
    names = {reference for image in images for reference in image.references}
    own = [image for image in images if not addons.NEEDED.isdisjoint(image.references)]
    others = [image for image in images if image not in own]
    with ThreadPoolExecutor(max_workers=1) as importer:
        own_imported = importer.submit(containerd.import_images, instance, own)
        all_imported = importer.submit(containerd.import_images, instance, others)
        components.start_control_plane(instance)
        own_imported.result()
        node.start_node(instance)
        start_module(instance, "volumes", inside=False)
        if instance.production:
            production.queue_connections(instance)
        addons.apply(instance, names)
        node.wait_until_node_is_ready(instance)
        addons.wait(instance)
        all_imported.result()
