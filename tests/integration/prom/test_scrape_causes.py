"""Why a monitor collects nothing: `triad why`, `triad doctor`, `triad plan` and the operator name the true cause."""

import shlex
import subprocess

import pytest
import yaml

from common.cli.doctor.survey import Survey
from deploy.local.tools import tool
from prom_operator.cli.why.survey import check_effects
from tests.integration.prom.scrape_causes import stack as stacks
from tests.integration.prom.scrape_causes.cases import Objects, job_cases, scrape_cases, selector_cases, service_cases
from tests.integration.prom.scrape_causes.exporters import Ports, exporters
from tests.support.cli import Triad
from tests.support.versions import PROMETHEUS_VERSION
from tests.support.waiting import eventually

REPORTED_WITHIN = 150  # seconds; the operator needs two polls that find the job

pytestmark = [pytest.mark.compiled, pytest.mark.timeout(400)]  # it starts a control plane of its own


def cases_by_name(ports, elsewhere):
    cases = [*selector_cases(ports.http, elsewhere), *service_cases(ports.http), *job_cases(ports.http)]
    cases += scrape_cases(ports, is_v3=PROMETHEUS_VERSION.startswith("3."))
    return {case.objects[0]["metadata"]["name"]: case for case in cases}


@pytest.fixture(scope="module")
def stack(tmp_path_factory):
    with exporters() as ports, stacks.running(tmp_path_factory.mktemp("causes")) as stack:
        stack.ports = ports
        stack.cases = cases_by_name(ports, stack.elsewhere)
        for case in stack.cases.values():
            for manifest in case.objects:
                stack.apply(manifest)
        stack.start_prometheus()
        eventually(lambda: len(stack.query("orders_total")) >= 3, seconds=90)
        yield stack


def reference(case):
    monitor = case.objects[0]
    return f"{monitor['kind'].lower()}/{monitor['metadata']['name']}"


def text(check):
    return f"{check['message']}. {check.get('remedy', '')}"


@pytest.mark.parametrize("name", cases_by_name(Ports(1, 2, 3, 4), "other"))
def test_why_names_the_true_cause(stack, name):
    case = stack.cases[name]

    def checks():
        return stack.why(reference(case), case.objects[0]["metadata"].get("namespace"))["checks"]

    last = eventually(lambda: (found := checks()[-1]).get("reason", "") == case.reason and found, checks, 30)
    assert last["result"] == case.result
    assert case.words in text(last)
    assert bool(stack.query(f'orders_total{{pod="{name}"}}')) == case.is_scraped


@pytest.mark.parametrize(
    ("service", "state", "reasons"),
    [
        ("works", "OK", []),
        ("one-endpoint-of-two", "OK", []),
        ("lacks-release-label", "Ineffective", ["NotSelected"]),
        ("port-of-the-pod", "Ineffective", ["PortNotFound"]),
        ("selects-pod-labels", "Ineffective", ["NoMonitor", "NearMiss"]),
        ("wrong-path", "Ineffective", ["PathNotFound"]),
    ],
)
def test_why_answers_for_a_service(stack, service, state, reasons):
    answer = stack.why(f"service/{service}")
    assert (answer["state"], [check["reason"] for check in answer["checks"] if "reason" in check]) == (state, reasons)


def test_doctor_lists_every_monitor_without_effect(stack):
    with stack.api() as api:
        findings = list(check_effects(Survey(api, stack.home)))
    listed = {finding.message.partition(":")[0] for finding in findings if finding.result == "warning"}
    at_home = [case for case in stack.cases.values() if "namespace" not in case.objects[0]["metadata"]]
    assert listed == {reference(case) for case in at_home if case.result in ("failed", "warning")}


def test_without_a_forwarded_port_the_objects_are_still_checked(stack):
    triad = Triad(stack.kubeconfig)
    shown = triad("why", "-n", stack.home, "smon/unnamed-port").stdout
    assert "Ineffective" in shown
    assert "Remedy: Add `name: metrics` to port 80 of the Service." in shown
    healthy = triad.json("why", "-n", stack.home, "smon/works")
    assert (healthy["state"], healthy["checks"][-1]["result"]) == ("Unknown", "not checked")


def test_plan_warns_with_the_objects_of_the_cluster(stack):
    objects = Objects("new", stack.ports.http)
    monitor = objects.service_monitor({"service": "works"}, labels={}, port="http")
    shown = Triad(stack.kubeconfig)("plan", "-n", stack.home, "-f", "-", stdin=yaml.safe_dump(monitor)).stdout
    assert "release=stack" in shown
    assert "has no port named http" in shown


def condition(stack, name):
    monitor = stack.cluster.get("monitoring.coreos.com/v1", "ServiceMonitor", stack.home, name)
    bindings = monitor.get("status", {}).get("bindings", [])
    return bindings[0]["conditions"][0] if bindings else {}


def test_operator_reports_on_the_monitor_until_the_remedy_is_applied(stack):
    name = "selects-pod-labels"
    reported = eventually(lambda: condition(stack, name), stack.operator.log.read_text, REPORTED_WITHIN)
    assert (reported["status"], reported["reason"]) == ("True", "SelectsPodLabels")
    expected = {
        "unnamed-port": "PortNotFound",
        "relabeling-drops-all": "DroppedByRelabeling",
        "may-not-discover": "NoTargetFound",
        "service-in-another-namespace": "NothingMatches",
        "scaled-to-zero": None,
        "works": None,
        "one-endpoint-of-two": None,
    }

    def reasons():
        return {name: condition(stack, name).get("reason") for name in expected}

    eventually(lambda: reasons() == expected, reasons, REPORTED_WITHIN)
    assert stack.elsewhere not in condition(stack, "service-in-another-namespace")["message"]

    def events():
        listed = stack.cluster.request("GET", f"/api/v1/namespaces/{stack.home}/events").decode()
        return "No effect on Prometheus" in listed

    eventually(events)

    program, *arguments = shlex.split(reported["message"].split("`")[1])
    subprocess.run([tool(program), f"--kubeconfig={stack.kubeconfig}", *arguments], check=True)
    eventually(lambda: "reason" not in condition(stack, name), stack.operator.log.read_text, REPORTED_WITHIN)
    assert stack.query(f'orders_total{{pod="{name}"}}')
