import re

from common.cli.reasons import Arguments, explain, sections


def test_a_name_with_several_entries_gets_the_one_for_its_resource():
    assert explain("es_operator", "Running").meaning == "The cluster matches the spec."
    assert explain("es_operator", "Running", of_run=True).meaning == "The snapshot Job is running."
    assert explain("es_operator", "Paused").remedy == "To continue, run `triad resume`."


def test_links_become_paths():
    remedy = explain("etcd_operator", "DataLost").remedy
    assert remedy == "Restore a backup (docs/emergencies/etcd-quorum.md#restore-a-backup)."


def test_a_section_can_have_one_remedy_for_all_entries():
    assert explain("prom_operator", "InvalidRegex").remedy == "Correct the field that the message names."


def test_a_reason_of_a_newer_operator_has_no_entry():
    assert explain("etcd_operator", "FromTheFuture") == ("", "")


def test_every_placeholder_of_a_remedy_is_filled():
    arguments = Arguments("-n shop etcd/db", "-n shop")
    assert explain("etcd_operator", "Paused", arguments).remedy == "To continue, run `triad resume -n shop etcd/db`."
    for package in ("common", "etcd_operator", "es_operator", "prom_operator"):
        for section in sections(package):
            for entry in section["entries"].values():
                meaning, _, remedy = entry.partition(" | ")
                assert not re.search(r"\{(cluster|namespace)\}", meaning + arguments.fill(remedy)), entry
