from deploy.local import debian


def test_an_installation_waits_for_the_lock_of_another(host):
    debian.install({"mkfs.xfs": "xfsprogs"})
    (command,) = (host.folder / "apt.log").read_text().splitlines()
    assert command == "-o DPkg::Lock::Timeout=600 install -y --no-install-recommends xfsprogs"
