"""The arguments of `triad backups` and its subcommands."""

import click
import pytest

from common.cli.backup.flags import target_flags
from common.cli.backup.places import parse_destination
from common.cli.commands.backups import backups
from common.cli.errors import CommandError


@pytest.mark.parametrize(
    ("arguments", "command", "name"),
    [
        ("db", "backups", "db"),
        ("verify", "backups", "verify"),
        ("copy -n copy -o json", "backups", "copy"),
        ("--secret download db", "backups", "db"),
        ("verify db", "verify", "db"),
        ("-n verify verify verify", "verify", "verify"),
        ("copy --to s3://other db", "copy", "db"),
        ("download db file --from latest", "download", "db"),
        ("prune", "backups", "prune"),
        ("prune -n team --schedule daily -o json", "backups", "prune"),
        ("prune prune", "prune", "prune"),
        ("prune db --delete --min-age 30d", "prune", "db"),
    ],
)
def test_a_cluster_may_have_the_name_of_a_subcommand(arguments, command, name):
    context = backups.make_context("backups", arguments.split())
    assert (context.command.name, context.params["name"]) == (command, name)


@pytest.mark.parametrize("arguments", ["", "-A db", "prune -A", "prune db -A", "-A --schedule daily", "prune --delete"])
def test_either_one_cluster_or_the_listing_of_all_is_required(arguments):
    with pytest.raises(click.UsageError), backups.make_context("backups", arguments.split()) as context:
        context.command.invoke(context)


def test_a_subcommand_has_its_own_help(capsys):
    with pytest.raises(click.exceptions.Exit):
        backups.make_context("backups", ["copy", "--help"])
    assert "--to-secret" in capsys.readouterr().out


def target(*arguments):
    command = click.command()(target_flags(lambda target: parse_destination(target, "--to")))
    return command.main(["--to", *arguments], standalone_mode=False)


@pytest.mark.parametrize(
    "url", ["s3://backups/a/b", "azure://acme/backups/a/b", "gs://backups/a/b", "pvc://backups/a/b"]
)
def test_each_url_is_read_as_it_is_printed(url):
    assert target(url).url(target(url).prefix) == url


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["azure://acme"], "^--to: .*container name"),
        (["pvc://backups", "--to-secret", "s"], "^--to: secretName does not apply to volume"),
        (["s3://backups", "--to-endpoint", "host"], "^--to-endpoint: "),
    ],
)
def test_an_invalid_target_names_its_flag(arguments, message):
    with pytest.raises(CommandError, match=message):
        target(*arguments)
