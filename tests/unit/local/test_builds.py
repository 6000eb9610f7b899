"""Build cache keys and progress estimates."""

from pathlib import Path

import pytest

from deploy.local import builds, declared
from deploy.local.builds import BUILDS, Build, build_all
from deploy.local.images import catalogue
from deploy.local.progress import PRIOR_SECONDS, Schedule, duration
from prom_operator.api import alertmanager, thanos, v1
from prom_operator.server.reloads.objects import RELOADER_IMAGE


@pytest.fixture
def modules(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv(declared.VARIABLE, "thing thing=1")
    monkeypatch.setattr(builds, "MODULES", tmp_path)
    monkeypatch.setattr(builds, "go_version", lambda: "go1.0")
    monkeypatch.setattr(builds.toolchains.Toolchain, "provide", lambda _: None)
    (tmp_path / "thing").mkdir()
    (tmp_path / "thing" / "go.mod").write_text("module x")
    return tmp_path / "thing"


def test_key_changes_with_every_build_input(modules: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    keys = [Build("thing", 1).key()]
    assert Build("thing", 999).key() == keys[0], "the time estimate is not part of the key"
    keys.append(Build("thing", 1, stamps=(("main.version", "1"),)).key())
    keys.append(Build("thing", 1, package=".").key())
    (modules / "go.sum").write_text("sum")
    keys.append(Build("thing", 1).key())
    (modules / "go.mod").write_text("module y")
    keys.append(Build("thing", 1).key())
    monkeypatch.setattr(builds, "go_version", lambda: "go1.1")
    keys.append(Build("thing", 1).key())
    assert len(set(keys)) == len(keys)


def test_key_changes_when_content_moves_between_files(modules: Path) -> None:
    (modules / "a.go").write_text("12")
    (modules / "b.go").write_text("3")
    before = Build("thing", 1).key()
    (modules / "a.go").write_text("1")
    (modules / "b.go").write_text("23")
    assert Build("thing", 1).key() != before


def test_failed_build_is_not_cached(modules: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TRIAD_CACHE", str(modules.parent / "cache"))

    def fails(command: list[str], **_: object) -> str:
        (Path(command[command.index("-o") + 1]) / "half").write_text("")
        raise OSError("no space left")

    monkeypatch.setattr(builds, "run", fails)
    with pytest.raises(OSError, match="no space left"):
        build_all([Build("thing", 1)])
    assert not Build("thing", 1).built()
    assert list((modules.parent / "cache" / "build").iterdir()) == []


@pytest.mark.parametrize(
    ("conda_script", "origin"),
    [
        ('mkdir -p "$8/bin"; echo prebuilt >"$8/bin/thing"', "prebuilt"),
        ('mkdir -p "$8/bin"; exit 1', "source"),
        (None, "source"),
    ],
    ids=["conda works", "conda fails", "no conda"],
)
def test_source_build_is_the_fallback_for_a_prebuilt_program(modules, monkeypatch, tmp_path, conda_script, origin):
    """conda and the compiler are fakes that only write the program."""
    client = tmp_path / "conda"
    client.write_text(f"#!/bin/sh\n{conda_script}")
    client.chmod(0o755)
    monkeypatch.setenv("TRIAD_CACHE", str(tmp_path / "cache"))
    monkeypatch.setattr(builds.conda, "client", lambda: str(client) if conda_script else None)
    monkeypatch.setattr(builds, "run", lambda command, **_: Path(command[-2], "thing").write_text("source"))
    build = Build("thing", 1, prebuilt=("thing=1",))
    build_all([build])
    assert (build.output / "thing").read_text().strip() == origin


def test_every_build_has_its_pinned_module() -> None:
    for build in BUILDS.values():
        assert (build.folder / "go.mod").is_file() or build.prebuilt or build.debian, build.module


def test_prebuilt_set_covers_default_images_and_skips_optional_builds() -> None:
    """The release check prebuilds the default set. The optional builds would add minutes after every Go update."""
    everyday = {build.module for build in builds.EVERYDAY}
    assert {build.module for build in catalogue.builds(catalogue.named(["default"]))} <= everyday
    assert everyday.isdisjoint({"prometheus-operator", "thanos", "prometheus-2.42.0", "cert-manager"})


def test_default_images_have_the_operators_default_versions() -> None:
    built = (builds.PROMETHEUS_VERSION, builds.ALERTMANAGER_VERSION, builds.THANOS_VERSION)
    assert [f"v{version}" for version in built] == [api.DEFAULT_VERSION for api in (v1, alertmanager, thanos)]
    assert RELOADER_IMAGE.endswith(f":v{builds.PROMETHEUS_OPERATOR_VERSION}")


def test_kubernetes_build_is_stamped_with_its_version() -> None:
    flags = " ".join(BUILDS["kubernetes"].flags)
    assert f"gitVersion=v{builds.KUBERNETES_VERSION}" in flags
    assert f"k8s.io/kubernetes v{builds.KUBERNETES_VERSION}" in (BUILDS["kubernetes"].folder / "go.mod").read_text()


def test_remaining_time_includes_current_and_later_steps() -> None:
    schedule = Schedule([("a", 100), ("b", 50), ("c", 10)])
    assert schedule.remaining_seconds(0) == 160
    assert schedule.remaining_seconds(40) == 120


def test_overdue_step_raises_later_estimates() -> None:
    schedule = Schedule([("a", 100), ("b", 50), ("c", 10)])
    assert schedule.remaining_seconds(1000) > 60 * 5
    assert schedule.remaining_seconds(1000) < 60 * 15


def test_overdue_last_step_is_not_reported_as_done() -> None:
    assert Schedule([("a", 100)]).line(400) == "[1/1] a: 7 min of about 8 min; all done in about 80 s"


def test_estimates_scale_with_measured_pace() -> None:
    schedule = Schedule([("a", 600), ("b", 100)], spent=[1200])
    expected = (1200 + PRIOR_SECONDS) / (600 + PRIOR_SECONDS)
    assert schedule.remaining_seconds(0) == pytest.approx(100 * expected)
    assert 1.8 < expected < 2


def test_short_first_step_barely_changes_estimates() -> None:
    assert Schedule([("a", 3), ("b", 200)], spent=[0.1]).step_seconds() == pytest.approx(200, rel=0.06)


def test_progress_line_shows_step_and_estimates() -> None:
    line = Schedule([("building a", 100), ("building b", 600)], spent=[100]).line(300)
    assert line == "[2/2] building b: 5 min of about 10 min; all done in about 5 min"


def test_steps_are_run_and_timed(capsys: pytest.CaptureFixture[str]) -> None:
    schedule = Schedule([("a", 1), ("b", 1)])
    assert schedule.run(lambda: 42) == 42
    assert len(schedule.spent) == 1 and schedule.spent[0] < 1
    assert capsys.readouterr().err == "", "a fast step prints no progress"


@pytest.mark.parametrize(("seconds", "text"), [(0, "0 s"), (-3, "0 s"), (99, "99 s"), (100, "2 min"), (610, "10 min")])
def test_durations(seconds: float, text: str) -> None:
    assert duration(seconds) == text
