"""Describes in one line why a cluster rejected an item of an ElasticsearchConfig."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import JsonMapping
from common.sdk.workload import as_mapping
from es_operator.config.observation import MAX_ERROR_LENGTH

_GAP = " ... "


def describe_error(status: int, body: object) -> str:
    """Return the first and the last cause, and their place. OpenSearch's security plugin has its own format."""
    error = body.get("error", body) if isinstance(body, Mapping) else body
    causes = []
    while isinstance(error, Mapping) and "type" in error:
        causes.append(error)
        error = error.get("caused_by")
    if not causes:
        return _shortened(f"{status} {error}")
    reasons = [str(cause["reason"]) for cause in causes if cause.get("reason")] or [str(causes[0]["type"])]
    text = ": ".join(dict.fromkeys((reasons[0], reasons[-1])))
    excerpt = next(filter(None, map(_script_excerpt, causes)), "")
    return _shortened(f"{status} {_processor(causes[0])}{text}{excerpt}")


def _processor(error: JsonMapping) -> str:
    fields = {**as_mapping(error.get("header")), **error}  # Elasticsearch 6 has them in `header`
    if "processor_type" not in fields:
        return ""
    tag = f" (tag {fields['processor_tag']})" if "processor_tag" in fields else ""
    return f"processor {fields['processor_type']}{tag}: "


def _script_excerpt(error: JsonMapping) -> str:
    stack = error.get("script_stack")
    return f" (near `{stack[0]}`)" if isinstance(stack, list) and stack else ""


def _shortened(text: str) -> str:
    """Keep the end too: grok repeats all of its patterns before it says what is wrong."""
    line = " ".join(text.split())
    half = (MAX_ERROR_LENGTH - len(_GAP)) // 2
    return line if len(line) <= MAX_ERROR_LENGTH else line[:half] + _GAP + line[-half:]
