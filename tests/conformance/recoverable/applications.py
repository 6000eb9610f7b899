"""One member of each application, with the real code of its Jobs in place of the adapter's lenient fakes."""

import json
import time
from dataclasses import replace as with_fields
from functools import partial
from unittest.mock import patch

import msgspec
from msgspec.structs import replace

from common.features.backups.formats import listing, report
from common.features.backups.programs.catalog import add_snapshot, upload_object, write_manifest
from common.features.backups.programs.entrypoint import bucket_config_of, owner_from, request_from
from common.replicated.jobs import programs
from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.text import epoch, timestamp
from es_operator.backup import observation as es_results
from es_operator.backup.jobs import backup as es_backup
from es_operator.backup.jobs import backups as es_backups
from es_operator.backup.jobs import listing as es_listing
from es_operator.restore.jobs import request as es_request
from es_operator.restore.jobs.restore import _locate
from es_operator.restore.observation import RestoreResult, SourceRepository
from etcd_operator.backup import result as etcd_results
from etcd_operator.backup.jobs import backup as etcd_backup
from etcd_operator.backup.jobs import backups as etcd_backups
from etcd_operator.backup.jobs import listing as etcd_listing
from etcd_operator.restore.jobs import restore as etcd_restore
from prom_operator.backup import job_results as prom_results
from prom_operator.backup.jobs import backup as prom_backup
from prom_operator.backup.jobs import backups as prom_backups
from prom_operator.backup.jobs import listing as prom_listing
from prom_operator.backup.jobs.coverage import History, Retention, coverage_of, next_history
from prom_operator.backup.jobs.shard_identity import shard_owner
from prom_operator.restore.jobs import restore as prom_restore
from prom_operator.restore.jobs.sources import Recovery
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.es.nodes import Nodes
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.etcd.jobs import selection
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.server import STORAGE
from tests.conformance.recoverable.storage import JOB_SECONDS, RealJobs, arguments_of, dumped, loaded
from tests.conformance.replicated.adapter import Cache
from tests.support.simulation.etcd.raft import Entry

encode = msgspec.json.encode


class StrictEtcd(RealJobs, Etcd):
    def cluster_spec(self):
        return {"version": self.versions[0], "size": 1, "tls": {"mode": "Disabled"}, "storage": {"size": "8Gi"}}

    def write(self, value):
        members = self.clusters[self.user.name]
        return self.read() is not None and members.ensemble.propose(
            members.leader(), Entry(members.leader().data.term, write=value)
        )

    def read(self):
        return super().read() if self.kubernetes.endpoints(f"{self.user.name}-client") else None

    def run_job(self, pod):
        yield JOB_SECONDS
        _, program, action, *_ = pod.container["args"]
        if program == "snapshot":
            values = yield from self.await_values(partial(self.read_copy, self.cluster_of(pod)))
            return self.run_work(pod, partial(self._snapshot, pod, values))
        if program == "restore" and action != "choose":
            return (yield from super().run_job(pod))
        module = {listing.PROGRAM: etcd_listing, report.PROGRAM: etcd_backups, "restore": etcd_restore}[program]
        with patch("etcd_operator.restore.jobs.select.verify_snapshot", self._download):
            return self.run_program(pod, module.main)

    def _snapshot(self, pod, values):
        leader = self.clusters[self.cluster_of(pod)].leader()
        options = etcd_backup.parser().parse_args(arguments_of(pod.container))
        owner = owner_from(options, f"{leader.data.cluster:x}")
        request = request_from(etcd_backup.SnapshotRequest, options, owner=owner)
        bucket = open_storage(request.place)
        etcd_backup.claim(bucket, request, owner)
        manifest = upload_object(bucket, request, f"{len(values) + 1}-{pod.name}.db", [dumped(values)], time.time())
        manifest = replace(manifest, revision=len(values) + 1, version=str(leader.version))
        write_manifest(bucket, manifest)
        _, newest, warning = etcd_backup.apply_retention(bucket, request, owner, time.time())
        taken = etcd_results.summarize_manifest(manifest)
        result = etcd_results.SnapshotResult(bucket=bucket.name, taken=taken, warning=warning)
        return etcd_results.encode_snapshot_result(result, newest)

    def _download(self, bucket, key, manifest, query):
        """The members can load only a snapshot that was selected."""
        values = self.jobs.bucket[key] = sorted(loaded(bucket.read(key)))
        return replace(
            selection(key, values),
            bucket=bucket.name,
            time=manifest.time,
            revision=manifest.revision,
            cluster_id=manifest.owner.cluster_id,
        )


class StrictElasticsearch(RealJobs, ElasticsearchAdapter):
    """Nothing expires, because the nodes would delete the snapshots."""

    def __init__(self, kubernetes, folder):
        super().__init__(kubernetes, folder)
        self.clusters.default_factory = self._new_nodes

    def cluster_spec(self):
        nodes = {"name": "all", "count": 2, "roles": ["master", "data", "ingest"], "storage": {"size": "10Gi"}}
        return {"version": self.versions[0], "nodeSets": [nodes]}

    def _new_nodes(self):
        """No two clusters have the same UUID."""
        nodes = Nodes(self.kubernetes)
        nodes.es._ids = self.nodes.es._ids
        return nodes

    def write(self, value):
        self.nodes = self.clusters[self.user.name]
        return super().write(value)

    def run_job(self, pod):
        yield JOB_SECONDS
        program = pod.container["name"]
        if program == listing.PROGRAM:
            return self.run_program(pod, es_listing.main)
        if program == report.PROGRAM and "--action=expire" not in pod.container["args"]:
            return self.run_program(pod, es_backups.main)
        if program == report.PROGRAM:
            return encode(report.LocationsResult(remaining=1)).decode()
        nodes = self.nodes_of(pod)
        service = pod.option("host").partition(".")[0]
        values = yield from self.await_values(lambda: nodes.documents if nodes.responds(service) else None)
        work = partial(self._restore, pod) if program == "restore" else partial(self._snapshot, pod, values)
        return self.run_work(pod, work)

    def _snapshot(self, pod, values):
        options = es_backup.parser().parse_args(arguments_of(pod.container))
        owner = owner_from(options, options.cluster_id or options.owner_uid)
        request = request_from(es_backup.SnapshotRequest, options, owner=owner)
        path, _ = es_backup.claim_repository(request, owner)
        bucket = open_storage(request.place)
        if options.only_repository:
            return encode(es_results.SnapshotResult(bucket=bucket.name))
        name = f"{time.strftime('%Y%m%dt%H%M%Sz', time.gmtime(time.time()))}-{options.label or options.schedule}"
        index = f"{path}/index-0"
        snapshots = json.loads(bucket.read(index))["snapshots"] if bucket.size(index) else []
        snapshots.append({"name": name, "uuid": name, "start_time_millis": int(time.time() * 1000)})
        indices = {"documents": {"id": "documents", "snapshots": [one["uuid"] for one in snapshots]}}
        bucket.write(f"{path}/snap-{name}.dat", dumped(values))
        bucket.write(index, encode({"snapshots": snapshots, "indices": indices}))
        taken = es_results.SnapshotEntry(name, timestamp(time.time()), 1, 1, "")
        return encode(es_results.SnapshotResult(bucket=bucket.name, taken=taken, newest=(taken,)))

    def _restore(self, pod):
        options = es_request.parser().parse_args(arguments_of(pod.container))
        request = _locate(request_from(es_request.RestoreRequest, options))
        found = []
        for source in request.sources or [SourceRepository(request.base_path)]:
            bucket = open_storage(bucket_config_of(source.destination, "") if source.destination else request.place)
            until = epoch(source.until) if source.until else time.time()
            stored = es_listing.stored_snapshots(bucket, source.path)
            usable = [one for one in stored if one.prefix == source.path and one.taken <= until]
            if not usable:
                raise Failure("SnapshotMissing", f"There is no snapshot in {bucket.name}/{source.path}")
            found += ((one, bucket) for one in usable)
        newest, bucket = max(found, key=lambda entry: entry[0].taken)
        if request.refresh:
            self.nodes_of(pod).documents.clear()
        self.nodes_of(pod).documents |= loaded(bucket.read(f"{newest.prefix}/snap-{newest.name}.dat"))
        return encode(RestoreResult(key=newest.name, indices=1, ancestry=request.ancestry))


class StrictPrometheus(RealJobs, Prometheus):
    """A value is the time of a sample."""

    def __init__(self, kubernetes, folder):
        super().__init__(kubernetes, folder)
        self._ancestries = {}
        """What the restores have recorded, by volume."""

    def cluster_spec(self):
        return {"version": self.versions[0], "replicas": 1, "enableAdminAPI": True, "storage": STORAGE}

    def read(self):
        return next((pod.volume.data for pod in self.members() if pod.ready), None)

    def run_job(self, pod):
        yield JOB_SECONDS
        program = pod.container["name"]
        if program == "snapshot":
            samples = yield from self.await_values(lambda: pod.volume.data or None)
            return self.run_work(pod, partial(self._snapshot, pod, samples))
        if program in ("restore", "backfill"):
            return self.run_work(pod, partial(self._restore if program == "restore" else self._backfill, pod))
        return self.run_program(pod, {listing.PROGRAM: prom_listing, report.PROGRAM: prom_backups}[program].main)

    def _snapshot(self, pod, samples):
        options = prom_backup.parser().parse_args(arguments_of(pod.container))
        request = request_from(prom_backup.SnapshotRequest, options, owner=owner_from(options), volume=None)
        bucket = open_storage(request.place)
        owner = shard_owner(bucket, request.prefix, owner_from(options, options.volume_uid), ())
        restored = self._ancestries.get(pod.volume)
        request = replace(
            request, owner=owner, ancestry=restored.after(request.ancestry) if restored else request.ancestry
        )
        history = next_history(History(), (), Retention(), [(one * 1000, one * 1000 + 1) for one in samples])

        def upload():
            manifest = upload_object(bucket, request, f"{request.label}.tar", [dumped(samples)], time.time())
            times = {"min_time": history.ranges[0][0], "max_time": history.ranges[-1][1]}
            return replace(manifest, coverage=coverage_of(history, 0, 1), **times)

        manifest, _, newest, warning = add_snapshot(bucket, request, upload, time.time)
        summaries = tuple(map(prom_backup.summarize, (manifest, *newest)))
        return encode(
            prom_results.SnapshotResult(bucket=bucket.name, taken=summaries[0], newest=summaries[1:], warning=warning)
        )

    def _restore(self, pod):
        samples, result = _download(pod.container)
        if pod.volume.data is not None and "--replace" not in pod.container["args"]:
            raise Failure("VolumeNotEmpty", "A server has used the volume")
        pod.volume.data = samples
        self._ancestries[pod.volume] = result.ancestry
        return encode(result)

    def _backfill(self, pod):
        (restore,) = (one for one in pod.manifest["spec"]["initContainers"] if "--flush-head" in one.get("args", ()))
        samples, result = _download(restore)
        pod.volumes["target"].data |= samples
        return encode(result)


def _download(container):
    request = request_from(prom_restore.RestoreRequest, prom_restore.parser().parse_args(arguments_of(container)))
    recovery = Recovery(request)
    downloads = recovery.downloads()
    samples = frozenset().union(*(loaded(one.bucket.read(one.manifest.key)) for one in downloads))
    return samples, prom_results.RestoreResult(
        key=downloads[0].manifest.key,
        parts=tuple(one.part for one in downloads),
        ancestry=request.ancestry or recovery.ancestry(timestamp(time.time())),
    )


class StrictCache(RealJobs, Cache):
    """Its programs are real as a whole."""

    def cluster_spec(self):
        return {"version": self.versions[0], "size": 1, "storage": {"size": "1Gi"}}

    def run_job(self, pod):
        yield JOB_SECONDS
        program = pod.container["name"]
        values = ()
        if program == "snapshot":
            values = yield from self.await_values(lambda: (member := self._snapshot_source(pod)) and member.volume.data)

        def load(chunks, directory):
            (directory / "values").write_bytes(b"".join(chunks))

        backups = with_fields(self.app.backups, take=lambda _: iter([dumped(values)]), load=load)
        main = programs(self.app, backups)[program]
        if program not in ("restore", "refresh"):
            return self.run_program(pod, main)
        (pvc,) = self.pvcs_of(pod)
        directory = self.folder / pvc["metadata"]["uid"]
        directory.mkdir(exist_ok=True)
        values_file = directory / "data" / "values"
        before = values_file.stat().st_ino if values_file.exists() else None
        result = self.run_program(pod, main, f"--data={directory / 'data'}")
        if values_file.exists() and values_file.stat().st_ino != before:
            pod.volume.data = loaded(values_file.read_bytes())
        return result
