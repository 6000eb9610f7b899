"""Predicts which access an edit of an ElasticsearchUser revokes."""

from __future__ import annotations

from common.sdk import CustomResource
from common.sdk.forecast import Forecast
from es_operator.users.policy import first_excess


def predict_user(before: CustomResource | None, after: CustomResource) -> Forecast:
    """Return the effects of a new or edited user. It never restarts a pod."""
    if before is None or before.spec is None or not first_excess(before.spec.permissions, after.spec.permissions):
        return Forecast()
    return Forecast(messages=("The user loses permissions, so its API keys and tokens are invalidated.",))
