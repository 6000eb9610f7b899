"""What a run of the `triad` command imports."""

import subprocess
import sys

from tests.support.cli import ROOT

PACKAGES = ("etcd_operator", "es_operator", "prom_operator")
SCRIPT = "import sys; from common.cli.main import main; assert not main(sys.argv[1:]); print('\\0', *sys.modules)"


def operator_modules(*arguments):
    """Run the command, and return the modules of the operators' packages that it imported."""
    done = subprocess.run([sys.executable, "-c", SCRIPT, *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE)
    modules = done.stdout.decode().rpartition("\0")[2].split()
    return {module for module in modules if module.partition(".")[0] in PACKAGES}
