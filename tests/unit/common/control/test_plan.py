from typing import ClassVar

from common.control.plan import Call


def test_a_call_is_printed_under_its_class_name_unless_it_has_a_printed_name():
    class Renamed(Call, frozen=True):
        printed_name: ClassVar[str] = "Released"

    class Derived(Renamed, frozen=True):
        pass

    assert (Renamed().printed_name, Derived().printed_name) == ("Released", "Derived")
