"""What `triad plan` predicts."""

lazy from common.cli.features.forecast import Edit as Edit
lazy from common.cli.features.references import ObjectReference as ObjectReference
lazy from common.cli.features.references import named_at as named_at
lazy from common.cli.features.resizes import predict_resizes as predict_resizes
lazy from common.cli.features.resizes import with_resizes as with_resizes
lazy from common.cli.preview.diff import changes as changes
lazy from common.cli.preview.retention import newly_expired as newly_expired
lazy from common.cli.preview.retention import retention_losses as retention_losses
lazy from common.control.prediction import InertCall as InertCall
lazy from common.control.prediction import PredictedCall as PredictedCall
lazy from common.control.prediction import SimulatedCluster as SimulatedCluster
lazy from common.engine.forecast import wording as wording
lazy from common.engine.forecast.effects import Effects as Effects
lazy from common.engine.forecast.kubernetes import Kubernetes as Kubernetes
lazy from common.engine.forecast.loop import simulate as simulate
lazy from common.engine.forecast.objects import SimulatedPod as SimulatedPod
lazy from common.engine.forecast.objects import SimulatedPvc as SimulatedPvc
lazy from common.engine.forecast.objects import SimulatedStatefulSet as SimulatedStatefulSet
lazy from common.engine.forecast.objects import pvc_template as pvc_template
lazy from common.engine.forecast.pause import effects_after_pause as effects_after_pause
lazy from common.engine.forecast.pause import paused_forecast as paused_forecast
lazy from common.engine.forecast.result import DataLoss as DataLoss
lazy from common.engine.forecast.result import Forecast as Forecast
lazy from common.engine.forecast.result import Restart as Restart
lazy from common.engine.forecast.result import UncheckedSelection as UncheckedSelection
lazy from common.engine.forecast.simulation import Simulation as Simulation
lazy from common.engine.forecast.templates import Template as Template
lazy from common.engine.forecast.templates import Templates as Templates
lazy from common.engine.forecast.templates import is_equivalent as is_equivalent

# isort: split
# Supporting types
lazy from common.cli.features.references import IfMissing as IfMissing
lazy from common.cli.preview.diff import Change as Change
lazy from common.engine.forecast.result import Resize as Resize
