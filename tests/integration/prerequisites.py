"""Name everything that the integration tests lack in one message, before anything is downloaded.

This runs before the virtual environment exists, so it imports only the standard library. It also runs on Python 3.9.
"""

import sys

from deploy.install.preflight import refuse
from deploy.local import builds, conda, machine, settings, toolchains
from deploy.local.shell import Trouble

OTHER_TESTS = "`make test` runs the other tests, which need only Python 3.15 or later."


def problems() -> list[machine.Problem]:
    """What tests/integration/programs.py cannot set up by itself, given the present cache."""
    if unsupported := machine.system_problems(needs_debian=False):
        return unsupported
    if not machine.has_supported_python():  # it cannot import the list of programs
        no_conda = machine.Problem("A conda client is required to download programs.", machine.INSTALL_CONDA)
        downloads = [] if conda.client() else [no_conda]
        return [*machine.system_problems(needs_debian=True), *machine.root_problems(), *downloads]
    from tests.integration import programs

    _, release = settings.chosen(settings.instance_name())
    needed = [builds.kubernetes_build(release), *(builds.BUILDS[name] for name in programs.COMPILED)]
    is_unpacked = all(each.folder.is_dir() for each in programs.FROM_DEBIAN)
    return [
        *machine.system_problems(needs_debian=not is_unpacked),
        *machine.root_problems(),
        *machine.package_problems(machine.PACKAGES | programs.INSTALLED),
        *machine.download_problems(needed, programs.FROM_CONDA_FORGE, [toolchains.NODE]),
        *machine.disk_problems(building=not all(build.built() for build in needed)),
    ]


def check(target: str) -> None:
    """Exit with all problems, if there are any."""
    if found := [*machine.python_problems(), *problems()]:
        refuse(target, found, f"The integration tests need all of this. {OTHER_TESTS}")


if __name__ == "__main__":
    try:
        check("integration")
    except Trouble as error:
        sys.exit(str(error))
