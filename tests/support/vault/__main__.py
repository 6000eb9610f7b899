"""The vault operator as a process."""

from common.control.commands.cli import main
from tests.support.vault.operator import OPERATOR

raise SystemExit(main(OPERATOR))
