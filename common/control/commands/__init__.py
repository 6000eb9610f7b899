"""The command line of an operator: run, plan, why, crds and the commands of its Jobs."""
