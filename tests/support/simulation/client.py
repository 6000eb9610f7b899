"""The real Kubernetes client, with a hook around each write."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager, nullcontext

from common.kube.client import Client
from common.testing.kubernetes.documents import name_of
from common.testing.kubernetes.transport import ACCESS


class InterceptedClient(Client):
    """Sends each write, except a dry run, inside `intercept(verb, target)`."""

    def __init__(self, intercept: Callable[[str, str], AbstractAsyncContextManager[None]]) -> None:
        super().__init__(ACCESS)
        self._intercept = intercept

    def _writing(self, verb, manifest, dry_run):
        return nullcontext() if dry_run else self._intercept(verb, f"{manifest['kind']} {name_of(manifest)}")

    async def create(self, manifest, *arguments, dry_run=False, **options):
        async with self._writing("create", manifest, dry_run):
            return await super().create(manifest, *arguments, dry_run=dry_run, **options)

    async def apply(self, manifest, *arguments, dry_run=False, **options):
        async with self._writing("apply", manifest, dry_run):
            return await super().apply(manifest, *arguments, dry_run=dry_run, **options)

    async def merge_patch(self, resource, namespace, name, *arguments, **options):
        async with self._intercept("patch", f"{resource.kind} {name}"):
            return await super().merge_patch(resource, namespace, name, *arguments, **options)

    async def resize_pod(self, namespace, name, patch):
        async with self._intercept("resize", f"Pod {name}"):
            await super().resize_pod(namespace, name, patch)

    async def delete(self, resource, namespace, name, *arguments, **options):
        async with self._intercept("delete", f"{resource.kind} {name}"):
            return await super().delete(resource, namespace, name, *arguments, **options)
