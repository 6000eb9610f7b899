"""The program that restores snapshots and runs drills, without access to Kubernetes."""
