"""The lifecycle policies of a copy start when it becomes a replacement."""

from msgspec.structs import replace

from common.workload.copies import COPY_OF
from es_operator.cluster.calls import ResumeLifecycle
from es_operator.settings.observation import LIFECYCLE_PAUSED_SETTING
from tests.support.es.observations import next_calls, replaced, running, with_cluster


def test_policies_stay_paused_until_the_annotation_is_removed():
    paused = with_cluster(running(), settings={LIFECYCLE_PAUSED_SETTING: "{}"})
    copy = replaced(paused, meta=replace(paused.meta, annotations={COPY_OF: "search"}))
    assert ResumeLifecycle() not in next_calls(copy)
    assert ResumeLifecycle() in next_calls(paused)
    assert ResumeLifecycle() not in next_calls(running())
