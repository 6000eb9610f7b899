"""A forecast cannot overlook a call."""

import pytest

from common.cli.applications import applications
from common.control.plan import Call
from common.control.prediction import InertCall, PredictedCall


def concrete(call):
    below = [leaf for subclass in call.__subclasses__() for leaf in concrete(subclass)]
    return below or [call]


@pytest.mark.parametrize("application", applications(), ids=lambda application: application.package)
def test_each_call_of_an_operator_declares_its_effect(application):
    application.operator()
    own = {call for call in concrete(Call) if call.__module__.startswith(application.package)}
    assert own
    assert [call for call in own if getattr(call, "predict", PredictedCall.predict) is PredictedCall.predict] == []
    assert [call for call in own if call.destructive and issubclass(call, InertCall)] == []
