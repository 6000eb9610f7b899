"""The programs that restore snapshots and run drills, without access to Kubernetes."""
