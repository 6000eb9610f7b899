"""`whenScaledDown: Retain` also keeps the PVC of a node that has already been drained."""

from msgspec.structs import replace

from es_operator.cluster.calls import DeleteDrainedClaim, RemoveDeletionMark
from es_operator.volumes.move_observation import MoveProgress, encode_progress
from es_operator.volumes.move_progress import next_progress
from tests.support.es.observations import asks_for, replaced, running
from tests.unit.es_operator.volumes.test_rules import sized
from tests.unit.es_operator.volumes.test_rules_data_safety import claim, kinds


def drained():
    observed = asks_for(running(sized(10)), sized(10, when="Retain"))
    return replaced(observed, claims=(claim("c-es-all-3", drained=True),))


def test_drained_pvc_is_kept_after_an_edit_to_retain():
    assert kinds(drained()) == [RemoveDeletionMark]


def test_move_lasts_until_the_pvc_of_its_extra_node_is_deleted():
    progress = MoveProgress("c-es-all", finishing=True)
    observed = replaced(drained(), meta=replace(drained().meta, annotations=encode_progress(progress)))
    assert kinds(observed) == [DeleteDrainedClaim]
    assert next_progress(observed) == progress
    assert next_progress(replaced(observed, claims=())) == MoveProgress()
