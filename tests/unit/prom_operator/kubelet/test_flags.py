"""The flags of the kubelet Service, as prometheus-operator's users write them."""

import pytest

from common.control.commands.cli import build_parser, main
from prom_operator.operator import OPERATOR
from prom_operator.settings import KubeletSettings


def settings(*flags):
    return OPERATOR.flags.read(build_parser(OPERATOR).parse_args(["run", *flags])).kubelet


def test_service_is_off_by_default():
    assert settings() is None
    assert settings("--kubelet-endpoints=false", "--kubelet-endpointslice=false") is None
    assert settings("--kubelet-service=a/b") == KubeletSettings(namespace="a", name="b")


def test_every_flag_is_read():
    assert settings(
        "--kubelet-service=a/b",
        "--kubelet-selector=type!=virtual-kubelet",
        "--kubelet-node-address-priority=external",
        "--kubelet-endpoints=false",
        "--kubelet-endpointslice",
        "--kubelet-http-metrics=false",
        "--kubelet-sync-period=1m30s",
    ) == KubeletSettings(
        namespace="a",
        name="b",
        node_selector="type!=virtual-kubelet",
        prefer_external=True,
        endpoints=False,
        endpoint_slices=True,
        http_metrics=False,
        resync_seconds=90,
    )


@pytest.mark.parametrize(
    ("flag", "remedy"),
    [
        ("--kubelet-service=kubelet", "such as kube-system/kubelet"),
        ("--kubelet-service=a/b/c", "such as kube-system/kubelet"),
        ("--kubelet-service=a/" + "b" * 64, "such as kube-system/kubelet"),
        ("--kubelet-selector=a in b", "is not a label selector"),
        ("--kubelet-node-address-priority=public", "internal or external"),
        ("--kubelet-sync-period=0", "such as 3m"),
        ("--kubelet-endpoints=false", "enable one of them"),
    ],
)
def test_invalid_flag_is_named_with_the_remedy(flag, remedy, capsys):
    with pytest.raises(SystemExit):
        main(OPERATOR, ["plan", "-f", "unread.yaml", "--kubelet-service=a/b", flag])
    error = capsys.readouterr().err.splitlines()[-1]
    assert flag.partition("=")[0] in error
    assert remedy in error
