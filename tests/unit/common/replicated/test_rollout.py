from msgspec.structs import replace

from common.replicated.analyze import analyze
from common.sdk import Apply
from tests.support.sample_application import CACHE
from tests.unit.common.replicated.test_analyze import CLOSED, cluster, steps, with_member

OUTDATED_POD = {member.name: replace(member.pod, annotations={}) for member in cluster().members}


def reverted(name, **symptoms):
    return with_member(cluster(maintenance_windows=CLOSED), name, pod=OUTDATED_POD[name], problem="fails", **symptoms)


def test_reverting_an_edit_repairs_a_member_that_still_answers():
    assert steps(reverted("db-2")) == steps(reverted("db-2", ready=False)) == ["delete db-2"]


def test_a_member_that_answers_is_spared_if_it_leads_or_an_updated_one_fails_too():
    assert steps(reverted("db-0")) == []
    assert steps(with_member(reverted("db-2", ready=False), "db-1", problem="fails")) == []


def test_a_scale_down_that_needs_another_leader_delays_no_rollout():
    assert steps(cluster(size=2, leader="db-2", version="2")) == ["delete db-1"]


def test_a_new_template_and_a_new_size_are_one_apply():
    actions = [step.action for step in analyze(CACHE, cluster(size=4, version="2")).steps]
    applied = [action.object for action in actions if isinstance(action, Apply)]
    assert [one["spec"]["replicas"] for one in applied if one["kind"] == "StatefulSet"] == [4]
