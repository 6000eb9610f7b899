"""Moves to volumes that an administrator creates."""

from common.keys.user_keys import STATIC_VOLUME_MOVES
from common.kube.resource import PERSISTENT_VOLUME
from tests.conformance.prom.moving import NEW, OLD, open_server

SELECTOR = {"matchLabels": {"disk": "new"}}


def test_move_to_static_volumes_starts_with_the_annotation():
    with open_server() as server:
        server.move_to(NEW, selector=SELECTOR)
        server.scenario.hold()
        assert (server.volumes(), server.condition("Accepted")["status"]) == ([OLD], "False")
        server.user.annotate(STATIC_VOLUME_MOVES, "true")
        server.assert_settles_on(NEW)


def test_accepted_move_is_given_up_if_its_second_pvc_may_get_no_volume():
    with open_server() as server:
        server.user.annotate(STATIC_VOLUME_MOVES, "true")
        server.move_to(NEW, selector=SELECTOR)
        with server.stopped_in("Copying"):
            server.user.annotate(STATIC_VOLUME_MOVES, None)
        server.scenario.hold()
        assert (server.volumes(), server.running()) == ([OLD], [server.pod])
        assert server.condition("Accepted")["status"] == "True"
        assert server.condition("Reconciled")["reason"] == "VolumeMoveFailed"


def test_replica_whose_old_pvc_is_gone_can_be_given_a_named_volume():
    size, storage_class = NEW
    spec = {"capacity": {"storage": size}, "storageClassName": storage_class}
    with open_server(replicas=2) as server:
        server.api.create({"metadata": {"name": "disk-2"}, "spec": spec}, PERSISTENT_VOLUME)
        server.move_to(NEW)
        with server.stopped_without_old_pvc():
            server.move_to(NEW, volumeName="disk-2")
        server.scenario.hold()
        assert (server.volumes(), len(server.running())) == ([OLD, NEW], 2)
        assert server.api.require(PERSISTENT_VOLUME, "disk-2")["spec"]["claimRef"]["name"] == server.pvc
