"""Read the informer caches."""
