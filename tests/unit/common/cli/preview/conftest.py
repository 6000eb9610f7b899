"""`triad plan` in a directory of its own, without a kubeconfig."""

import pytest

from common.cli.main import main


@pytest.fixture
def plan(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))

    def run(text, *flags):
        (tmp_path / "db.yaml").write_text(text)
        return main(["plan", "-f", "db.yaml", *flags]), *capsys.readouterr()

    return run
