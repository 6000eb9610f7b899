"""Changes the CPU and memory of running pods, where that needs no restart."""
