import pytest

from common.cli.applications import applications
from common.cli.clusters import all_kinds, parse_reference
from common.cli.errors import CommandError


@pytest.mark.parametrize("application", applications(), ids=lambda application: application.package)
def test_the_command_knows_every_kind_that_runs_pods(application):
    operator = application.operator()
    assert application.operator_name == operator.name
    assert [kind.resource for kind in application.clusters] == [k.resource for k in operator.kinds if k.is_cluster]
    pausable = [kind.resource for kind in operator.kinds if "paused" in kind.spec.__struct_fields__]
    assert [kind.resource for kind in application.clusters if kind.pausable] == pausable
    assert {application.snapshot, application.restore} <= {kind.resource for kind in operator.kinds if kind.one_shot}


def test_every_printed_name_selects_its_kind():
    printed = [kind.names[0] for _, kind in all_kinds()]
    assert len(set(printed)) == len(printed)
    for application, kind in all_kinds():
        assert (application, kind) in parse_reference(f"{kind.names[0]}/db")[0]
        assert parse_reference(f"{kind.key}/db") == ([(application, kind)], "db")


@pytest.mark.parametrize("reference", ["", "etcd/", "../secrets", "db?watch=1", "pod/db", "a/b/c", "DB"])
def test_malformed_names_are_usage_errors(reference):
    with pytest.raises(CommandError) as raised:
        parse_reference(reference)
    assert raised.value.exit_code == 2


def test_the_applications_of_the_source_tree_keep_their_order():
    assert [application.package for application in applications()] == ["etcd_operator", "es_operator", "prom_operator"]


def test_no_registered_application_is_an_error(monkeypatch, tmp_path):
    other_project = tmp_path / "pyproject.toml"
    other_project.write_text('[project]\nname = "other"\n')
    monkeypatch.setattr("common.cli.applications._PROJECT_FILE", other_project)
    monkeypatch.setattr("importlib.metadata.entry_points", lambda group: ())
    with pytest.raises(CommandError, match="No application is registered"):
        applications.__wrapped__()
