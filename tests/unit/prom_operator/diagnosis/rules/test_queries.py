from prom_operator.diagnosis.rules.queries import MAX_BATCH_CHARS, batches, joined


def test_batches_keep_every_query_and_fit_in_a_request():
    queries = [f"count(metric_{number})" for number in range(500)]
    found = list(batches(queries))
    assert [query for batch in found for query in batch] == queries
    assert all(len(joined(batch)) <= MAX_BATCH_CHARS for batch in found)
    assert len(found) < 10


def test_a_query_that_is_too_long_is_sent_alone():
    long = "x" * MAX_BATCH_CHARS
    assert list(batches([long, "a", "b"])) == [[long], ["a", "b"]]
