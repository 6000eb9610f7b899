"""Input that must be rendered first. tests/integration/cli/test_plan_gate.py builds kustomizations."""

import pytest

from common.cli.main import main


@pytest.mark.parametrize(
    ("file", "flags", "command"),
    [
        ("app/kustomization.yaml", ("-f", "app"), "triad plan -k app"),
        ("app/overlays/a b/kustomization.yml", ("-R", "-f", "app"), "triad plan -k 'app/overlays/a b'"),
        ("app/kustomization.yaml", ("-f", "app/*.yaml", "--fail-on", "restart"), "triad plan -k app"),
        ("app/Chart.yaml", ("-f", "app"), "helm template RELEASE app -n NAMESPACE | triad plan -n NAMESPACE -f -"),
    ],
)
def test_unrendered_directory_is_refused_with_the_command(plan, tmp_path, capsys, file, flags, command):
    (tmp_path / file).parent.mkdir(parents=True)
    (tmp_path / file).write_text("name: app\n")
    assert main(["plan", *flags]) == 1
    assert capsys.readouterr().err.endswith(f"first. Run: {command}\n")


def test_k_needs_a_kustomization_and_a_program(plan, tmp_path, capsys, monkeypatch):
    assert (main(["plan", "-k", "."]), "has no kustomization.yaml" in capsys.readouterr().err) == (1, True)
    (tmp_path / "kustomization.yaml").write_text("resources: []\n")
    monkeypatch.setenv("PATH", str(tmp_path))
    assert (main(["plan", "-k", "."]), "needs kustomize or kubectl" in capsys.readouterr().err) == (1, True)
    assert (main(["plan"]), main(["plan", "-k", ".", "-f", "db.yaml"])) == (2, 2)
