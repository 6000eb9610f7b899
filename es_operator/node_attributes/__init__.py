"""Node attributes from the labels of Kubernetes nodes."""
