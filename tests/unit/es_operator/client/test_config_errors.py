"""The line that says why a cluster rejected an item. The slice `es-releases` has the errors of real nodes."""

from es_operator.client.config_errors import describe_error
from es_operator.config.observation import MAX_ERROR_LENGTH


def test_cause_without_a_reason_does_not_hide_the_one_before_it():
    cause = {"type": "syntax", "reason": "unexpected token", "caused_by": {"type": "parser", "reason": None}}
    error = {"type": "script", "reason": "compile error", "caused_by": cause}
    place = {"processor_type": "set", "processor_tag": "flag", "script_stack": ["a +\n;", "^"]}
    described = describe_error(400, {"error": error | place})
    assert described == "400 processor set (tag flag): compile error: unexpected token (near `a + ;`)"


def test_long_error_keeps_both_ends():
    described = describe_error(400, {"error": f"start {'x' * 1000} end"})
    assert described.startswith("400 start")
    assert described.endswith("end")
    assert len(described) <= MAX_ERROR_LENGTH
