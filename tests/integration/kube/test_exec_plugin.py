"""kubectl and our client log in to a real API server with the same list of kubeconfig files."""

import asyncio
import base64
import os
import subprocess

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.resource import NAMESPACE
from deploy.local.tools import tool
from tests.support.kube.authentication import Plugin
from tests.support.kube.kubeconfig import kubeconfig as write_kubeconfig


async def test_a_plugin_in_a_list_of_files_works_as_with_kubectl(kubeconfig, tmp_path):
    admin = load_client_config(kubeconfig)
    plugin = Plugin(tmp_path)
    await admin.authenticate()
    cluster = {"server": admin.server, "certificate-authority-data": base64.b64encode(admin.ca_data).decode()}
    (tmp_path / "empty").touch()
    files = [
        str(tmp_path / "empty"),
        write_kubeconfig(tmp_path / "first", user=plugin.user(), cluster=cluster),
        write_kubeconfig(tmp_path / "second", current="other", user={"token": "wrong"}, cluster=cluster),
    ]
    environment = {"KUBECONFIG": os.pathsep.join(files), "PATH": os.environ["PATH"], "HOME": str(tmp_path)}
    codes = []
    async with Client(load_client_config(environment=environment), lambda _, code: codes.append(code)) as client:
        certificate, key = ((pem or b"").decode() for pem in (admin.certificate, admin.key))
        plugin.answer({"token": admin.token, "clientCertificateData": certificate, "clientKeyData": key})
        ours = await client.get(NAMESPACE, None, "default")
    assert codes == ["401", "200"]
    command = [tool("kubectl"), "get", "namespace", "default", "-o", "jsonpath={.metadata.uid}"]
    uid = await asyncio.to_thread(subprocess.check_output, command, env=environment)
    assert uid and uid in bytes(ours)
