"""A forecast cannot overlook a call."""

from typing import get_args

import pytest
from msgspec.structs import replace

from common.cli.applications import applications
from common.control.plan import Call, Step
from es_operator.cli.forecast import predict
from es_operator.cli.forecast import projection as forecast_projection
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.templates import Templates, desired_templates
from etcd_operator.cli.dry_run import run
from tests.support.etcd.observations import cluster
from tests.unit.es_operator.cli import test_forecast as es
from tests.unit.etcd_operator.cli.dry_run.test_run import edited


class Wipe(Call, frozen=True):
    pass


def templates():
    desired = desired_templates(es.cluster())
    return Templates(desired=desired, live=desired)


def concrete(call):
    below = [leaf for subclass in call.__subclasses__() for leaf in concrete(subclass)]
    return below or [call]


@pytest.mark.parametrize("application", applications(), ids=lambda application: application.package)
def test_each_call_of_an_operator_is_known(application):
    application.operator()
    own = {call for call in concrete(Call) if call.__module__.startswith(application.package)}
    assert own
    assert own <= set(get_args(application.feature("forecast").KnownCall))


@pytest.mark.parametrize(
    ("module", "forecast"),
    [
        (run, lambda: edited(cluster(), size=5)),
        (forecast_projection, lambda: predict(Start(observed=es.cluster(), templates=templates()))),
    ],
)
def test_call_that_a_forecast_does_not_know_is_unknown(monkeypatch, module, forecast):
    assert forecast().unknown == ()
    analyze = module.analyze
    monkeypatch.setattr(module, "analyze", lambda o: replace(p := analyze(o), steps=(Step(Wipe(), "Wiping"), *p.steps)))
    assert forecast().unknown == ("The effects of the step Wipe are not known: Wiping",)
