"""Building blocks for a cluster's Kubernetes objects: templates, names, podTemplate merging, PVCs and images."""
