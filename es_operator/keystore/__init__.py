"""The keystore, with the secure settings and the keys of repositories."""
