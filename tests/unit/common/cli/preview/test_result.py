import pytest

from common.cli.commands.plan import GATE_NAMES
from common.cli.preview.result import GATES, INPUT_GATES, Preview, matched_gates
from common.control.plan import Reason
from common.engine.forecast.result import DataLoss, Forecast, Resize, Restart

PVC = "PersistentVolumeClaim"


@pytest.mark.parametrize(
    ("forecast", "matched"),
    [
        (Forecast(added=("db-3",), removed=("db-4",), messages=("x",)), []),
        (Forecast(restarts=(Restart("db-0", "", 1),)), ["restart", "certain-restart"]),
        (Forecast(resizes=(Resize("db-0"),)), ["restart"]),
        (Forecast(resizes=(Resize("db-0", restart_loses_data=True),)), ["restart", "data-loss"]),
        (Forecast(data_loss=(DataLoss("Pod", "db-0", ""),)), ["data-loss"]),
        (Forecast(data_loss=(DataLoss("Pod", "db-0", "", replicated=True),)), []),
        (Forecast(data_loss=(DataLoss(PVC, "data", "", replicated=True),)), ["volume-deletion"]),
        (Forecast(data_loss=(DataLoss(PVC, "data", ""),)), ["data-loss", "volume-deletion"]),
        (Forecast(unknown=("x",)), ["restart", "certain-restart", "data-loss", "volume-deletion", "blocked"]),
        (Forecast(blocked=Reason("UpgradeRefused", "")), ["blocked"]),
    ],
)
def test_gates(forecast, matched):
    assert matched_gates([Preview("v1", "Kind", "ns", "db", "update", forecast=forecast)], GATES) == matched


def test_command_accepts_every_gate():
    assert (*GATES, *INPUT_GATES) == GATE_NAMES
