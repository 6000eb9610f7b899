"""`plan` checks the Secrets in its files, and never prints what they contain."""

import base64
import gzip

from prom_operator.operator import OPERATOR
from tests.support.planning import plan
from tests.support.prom.observations import alertmanager, prometheus

CONFIG = "route: {receiver: us}\nreceivers: [{name: us, webhook_configs: [{url: 'http://a.example/hunter2'}]}]"
ADDITIONAL = prometheus(podMonitorSelector={}, additionalScrapeConfigs={"name": "more", "key": "jobs"})


def secret(name, key, text):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": {key: text}}


def states(result):
    return {c["type"]: f"{c['status']} {c['reason']}" for c in result["status"]["conditions"]}


def test_an_invalid_configuration_in_the_files_is_rejected():
    typo = secret("alertmanager-a", "alertmanager.yaml", CONFIG.replace("receiver: us", "receiver: typo"))
    result = plan(OPERATOR, alertmanager(), typo)
    assert (states(result)["Accepted"], result["steps"]) == ("False InvalidRoute", [])
    assert states(plan(OPERATOR, ADDITIONAL, secret("more", "jobs", "- [")))["Accepted"] == "False InvalidYAML"


def test_a_configuration_that_is_not_in_the_files_is_reported_as_unchecked():
    assert states(plan(OPERATOR, alertmanager()))["Configured"] == "Unknown NotObserved"


def test_a_valid_configuration_is_not_printed():
    result = plan(OPERATOR, alertmanager(), secret("alertmanager-a", "alertmanager.yaml", CONFIG))
    assert states(result)["Configured"] == "True AsWritten"
    (generated,) = (s["object"] for s in result["steps"] if s["object"]["metadata"]["name"].endswith("-generated"))
    assert b"hunter2" not in gzip.decompress(base64.b64decode(generated["data"]["alertmanager.yaml.gz"]))
