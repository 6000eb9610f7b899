"""A volume claim template is immutable, so every annotation that the operator put on it has to be applied again."""

from __future__ import annotations

import msgspec

from common.control.objects.pvc_protection import template_annotations
from common.helm.keep import PRUNE_PROTECTION
from common.kube.objects import StatefulSet


def test_the_operators_annotations_of_a_live_template_are_kept() -> None:
    annotations = {**PRUNE_PROTECTION, "triad.dev/default-memory": "true"}
    spec = {"volumeClaimTemplates": [{"metadata": {"annotations": annotations}}]}
    live = msgspec.json.decode(msgspec.json.encode({"metadata": {"name": "db"}, "spec": spec}), type=StatefulSet)
    assert template_annotations(live) == annotations
