"""What a run of the `triad` command imports."""

import subprocess
import sys

from tests.support.cli import ROOT

PACKAGES = ("etcd_operator", "es_operator", "prom_operator")
SCRIPT = "import sys; from common.cli.main import main; assert not main(sys.argv[1:]); print('\\0', *sys.modules)"


def modules_after(script, *arguments):
    """Run a script that prints a null character and then its modules, and return those."""
    done = subprocess.run([sys.executable, "-c", script, *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE)
    return set(done.stdout.decode().rpartition("\0")[2].split())


def operator_modules(*arguments):
    """Run the command, and return the modules of the operators' packages that it imported."""
    return {module for module in modules_after(SCRIPT, *arguments) if module.partition(".")[0] in PACKAGES}
