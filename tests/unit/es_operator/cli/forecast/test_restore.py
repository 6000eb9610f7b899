import pytest

from es_operator.api.v1_restore import ElasticsearchRestoreSpec, Rename
from es_operator.cli.forecast.restore import predict_restore


@pytest.mark.parametrize(
    ("fields", "closed", "replaced"),
    [
        ({}, [], []),
        ({}, ["logs-1", "users"], ["logs-1, users"]),
        ({"indices": ["logs-*"]}, ["logs-1", "users"], ["one: logs-1"]),
        ({"indices": ["logs-*"], "rename": Rename(pattern=".+", replacement="users")}, ["users"], ["users"]),
        ({"include_global_state": True, "feature_states": ["security"]}, [], ["persistent settings", "security"]),
        ({"feature_states": ["none"]}, [], []),
    ],
)
def test_replaced_data(fields, closed, replaced):
    predicted = predict_restore(ElasticsearchRestoreSpec(cluster_name="c", **fields), closed)
    assert all(loss.why.endswith(text) for loss, text in zip(predicted.data_loss, replaced, strict=True))
    assert not predicted.unknown


@pytest.mark.parametrize("scheduled", [True, False])
def test_safety_snapshot_is_promised_only_with_a_schedule(scheduled):
    predicted = predict_restore(ElasticsearchRestoreSpec(cluster_name="c"), ["users"], scheduled=scheduled)
    assert ("cannot be undone" in predicted.messages[-1]) != scheduled


@pytest.mark.parametrize("copy", [True, False])
def test_cluster_without_a_schedule_uses_the_source_unless_it_is_a_copy(copy):
    predicted = predict_restore(ElasticsearchRestoreSpec(cluster_name="c"), ["users"], scheduled=False, copy=copy)
    assert ("source's destination" in predicted.messages[-1]) != copy


def test_closed_indices_are_unknown_without_the_nodes():
    assert predict_restore(ElasticsearchRestoreSpec(cluster_name="c"), None).unknown
