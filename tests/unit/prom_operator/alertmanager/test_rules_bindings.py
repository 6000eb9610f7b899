"""The status of an AlertmanagerConfig reports why it is skipped or has no effect."""

from common.control.key import Key
from prom_operator.api.alertmanager import KIND
from prom_operator.server.calls import WriteBindingStatus
from prom_operator.server.selection.bindings import BindingState, with_binding
from tests.support.prom.alertmanager import planned
from tests.support.prom.observations import alertmanager_config
from tests.support.prom.routes import STACK_CONFIG, route

ELSEWHERE = {"route": route("us", "namespace=shop")}


def updates(*configs):
    calls = (step.action for step in planned(*configs, own=STACK_CONFIG).steps)
    return {ref.name: state for call in calls if isinstance(call, WriteBindingStatus) for ref, state in call.verdicts}


def reported(config, state):
    return {**config, "status": {"bindings": with_binding(Key(KIND.key, "default", "a"), state, [], 1, "now")}}


def test_only_a_problem_is_written_and_only_once():
    configs = {
        "lost": alertmanager_config("lost", ELSEWHERE),
        "invalid": alertmanager_config("invalid", {"route": {"receiver": "missing"}}),
        "undecodable": alertmanager_config("undecodable", {"receivers": "us"}),
        "healthy": alertmanager_config("healthy"),
    }
    states = updates(*configs.values())
    assert {name: state[:2] for name, state in states.items()} == {
        "lost": (True, "RouteNeverMatches"),
        "invalid": (False, "InvalidRoute"),
        "undecodable": (False, "InvalidSpec"),
    }
    assert "alertmanagerConfigMatcherStrategy" in states["lost"].message
    assert updates(*(reported(configs[name], state) for name, state in states.items())) == {}


def test_an_edit_clears_a_problem_of_the_spec_but_not_failing_notifications():
    edited = reported(alertmanager_config("edited"), BindingState(True, "RouteNeverMatches", "x"))
    failing = reported(alertmanager_config("failing"), BindingState(True, "NotificationsFail", "x"))
    assert updates(edited, failing) == {"edited": BindingState(True)}
