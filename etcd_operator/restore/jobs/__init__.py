"""The programs that restore data in Jobs and init containers, without access to Kubernetes."""
