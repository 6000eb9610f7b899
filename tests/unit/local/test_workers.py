"""The addresses, names, volumes and settings of a multi-node cluster."""

import shutil
from itertools import combinations
from pathlib import Path

import pytest
import yaml

from deploy.local import addons, cli, settings, workers
from deploy.local.images import programs
from deploy.local.node import CONTROL_PLANE_ROLE
from deploy.local.settings import INSTANCES, MAX_WORKERS, Instance, Worker
from deploy.local.shell import Trouble
from deploy.local.volumes import SELECTED_NODE, placement


@pytest.fixture
def instance(tmp_path: Path) -> Instance:
    instance = Instance("shop", 3, tmp_path, multi_node=True)
    for _ in range(3):
        settings.allocate_worker(instance)
    return instance


def claim(node: str | None) -> dict:
    return {"metadata": {"uid": "u1", "annotations": {SELECTED_NODE: node} if node else {}}}


def test_no_two_networks_overlap() -> None:
    networks = []
    for number in (0, 1, INSTANCES - 1):
        instance = Instance("shop", number, Path("/nonexistent"), multi_node=True)
        assert instance.worker_network.subnet_of(settings.WORKER_NETWORKS)
        networks += [instance.veth, instance.pods, instance.services]
        for slot in range(1, MAX_WORKERS + 1):
            worker = Worker(instance, "worker", slot)
            assert worker.pods.subnet_of(instance.worker_network)
            networks += [worker.pods, type(worker.pods)(f"{worker.node_address}/30", strict=False)]
    assert not [pair for pair in combinations(networks, 2) if pair[0].overlaps(pair[1])]


def test_a_replacement_has_the_zone_of_the_removed_worker_and_a_new_name(instance: Instance) -> None:
    shutil.rmtree(workers.named(instance, "worker-2").folder)
    settings.allocate_worker(instance)
    zones = {worker.name: worker.zone for worker in settings.workers(instance)}
    assert zones == {"worker-1": "zone-a", "worker-4": "zone-b", "worker-3": "zone-c"}


def test_the_number_of_workers_is_limited(instance: Instance) -> None:
    for _ in range(MAX_WORKERS - 3):
        settings.allocate_worker(instance)
    with pytest.raises(Trouble, match="already has 7 workers"):
        settings.allocate_worker(instance)


@pytest.mark.parametrize("name", ["shop", "worker-9", ".."])
def test_node_commands_accept_only_workers(instance: Instance, name: str) -> None:
    with pytest.raises(Trouble, match="use one of worker-1, worker-2, worker-3"):
        workers.named(instance, name)


def test_nodes_may_only_add_workers(instance: Instance, tmp_path: Path) -> None:
    workers.check_count(instance, 4)
    with pytest.raises(Trouble, match="has 3 workers"):
        workers.check_count(instance, 2)
    with pytest.raises(Trouble, match="created for one node"):
        workers.check_count(Instance("single", 0, tmp_path / "single"), 3)


@pytest.mark.parametrize(
    ("nodes", "parts", "message"),
    [
        ("0", "", "use a number from 1 to 7"),
        ("three", "", "use a number from 1 to 7"),
        ("3", "control-plane", "cannot be combined"),
    ],
)
def test_invalid_nodes_start_nothing(nodes, parts, message, monkeypatch, capsys, tmp_path) -> None:
    monkeypatch.delenv("KUBECONFIG", raising=False)
    monkeypatch.setenv("TRIAD_STATE", str(tmp_path))
    monkeypatch.setenv("NODES", nodes)
    monkeypatch.setenv("PARTS", parts)
    assert cli.main(["up"]) == 1
    assert message in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


def test_a_local_volume_is_on_the_disk_of_the_selected_node(instance: Instance) -> None:
    folder = workers.named(instance, "worker-2").folder / "volumes"
    assert placement(instance, claim("worker-2"), {}) == (folder, "worker-2")
    assert placement(instance, claim("shop"), {}) == (instance.folder / "volumes", "shop")
    assert placement(instance, claim("worker-9"), {}) is None
    assert placement(instance, claim(None), {})[1].startswith("worker-")


def test_a_network_volume_is_on_no_workers_disk(instance: Instance) -> None:
    network = {"parameters": {"attachment": "network"}}
    assert placement(instance, claim("worker-2"), network) == (instance.folder / "volumes", None)


@pytest.mark.parametrize("multi_node", [False, True])
def test_addons_are_pinned_and_volumes_wait_only_with_workers(tmp_path: Path, multi_node: bool) -> None:
    objects = list(yaml.safe_load_all(addons.manifest(Instance("shop", 3, tmp_path, multi_node), {programs.S3})))
    modes = {o["metadata"]["name"]: o["volumeBindingMode"] for o in objects if o["kind"] == "StorageClass"}
    pods = [o["spec"]["template"]["spec"] for o in objects if o["kind"] == "Deployment"]
    placements = [(pod["nodeSelector"], [toleration["key"] for toleration in pod["tolerations"]]) for pod in pods]
    if multi_node:
        assert modes == {"standard": "WaitForFirstConsumer", "network": "WaitForFirstConsumer"}
        assert placements == [({"kubernetes.io/hostname": "shop"}, [CONTROL_PLANE_ROLE])] * 2
    else:
        assert modes == {"standard": "Immediate"}
        assert placements == [({}, [])] * 2
