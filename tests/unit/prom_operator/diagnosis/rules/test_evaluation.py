"""tests/integration/prom/test_why_rules.py has the errors that a real Prometheus can be made to report."""

from prom_operator.config.errors import ResourceRef
from prom_operator.diagnosis.rules.evaluation import diagnose_evaluation
from prom_operator.diagnosis.rules.loading import LoadedRule

SERVER = ResourceRef("Prometheus", "monitoring", "main")
PATH = "spec.groups[0].rules[0]"


def diagnose(*errors):
    rules = [(PATH, LoadedRule("a", health="err" if error else "ok", last_error=error)) for error in errors]
    return list(diagnose_evaluation(rules, SERVER))


def test_a_rule_that_fails_on_several_shards_is_reported_once():
    (diagnosis,) = diagnose("", "query timed out in expression evaluation", "query timed out in query queue")
    assert "takes longer" in diagnosis.message


def test_an_unknown_error_is_shown_without_the_credentials_in_its_url():
    (diagnosis,) = diagnose('remote_read: Post "https://reader:hunter2@store.example/read/key?token=abc": EOF')
    assert diagnosis.message.endswith('remote_read: Post "https://store.example": EOF')


def test_an_unknown_error_is_shortened():
    (diagnosis,) = diagnose("x" * 100_000)
    assert len(diagnosis.message) < 500


def test_duplicates_that_cannot_be_read_get_the_general_cause():
    error = "on the right hand-side of the operation: [{a b}, {c}];many-to-many matching not allowed"
    assert "max by" in diagnose(error)[0].remedy


def test_the_status_of_a_rule_quotes_nothing_of_the_server():
    rules = [(PATH, LoadedRule("a", health="err", last_error='unexpected {customer="acme"}'))]
    (diagnosis,) = diagnose_evaluation(rules, SERVER, quotes=False)
    assert "acme" not in diagnosis.text
