from etcd_operator.jobs.streamer.program import main  # noqa: D100, F401
