"""The commit of a takeover is confirmed against the live objects."""

from common.testing.conformance.scenario import open_scenario
from tests.conformance.es.adapter import ElasticsearchAdapter


def test_an_edit_that_comes_with_the_commit_is_verified_first():
    with open_scenario(ElasticsearchAdapter) as scenario:
        user = scenario.user

        def reasons():
            return {found["type"]: found["reason"] for found in user.cluster["status"]["conditions"]}

        scenario.request("takeover")
        scenario.hold()
        assert reasons()["TakenOver"] == "AwaitingCommit"
        user.edit({"spec": {"takeover": {"commit": True}}})
        scenario.request("bad-setting")
        scenario.hold()
        assert reasons()["TakenOver"] == reasons()["Ready"] == "TakeoverStopped"
        scenario.finish()
        assert reasons()["TakenOver"] == "Committed"
