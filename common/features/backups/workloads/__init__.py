"""The manifests and command lines of snapshot and restore Jobs and CronJobs."""
