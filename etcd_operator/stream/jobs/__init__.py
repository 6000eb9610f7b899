"""The programs that write, verify and copy a continuous backup, without access to Kubernetes."""
