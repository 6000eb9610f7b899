"""The observed state of a PVC."""

from __future__ import annotations

import msgspec
import pytest

from common.kube.objects import PersistentVolumeClaim
from common.workload.pvc import observe_pvc


@pytest.mark.parametrize(("type_", "failed"), [("NodeResizeError", True), ("Resizing", False)])
def test_expansion_fails_by_the_type_of_a_condition_and_not_by_its_message(type_, failed):
    conditions = [{"type": type_, "status": "True", "message": "NodeResizeError, FileSystemResizePending"}]
    claim = msgspec.convert({"metadata": {"name": "a"}, "status": {"conditions": conditions}}, PersistentVolumeClaim)
    assert observe_pvc(claim).conditions == {type_}
    assert observe_pvc(claim).expansion_failed is failed
