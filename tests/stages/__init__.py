"""The stages of CI and the slices of the release check, and the runner that proves that they ran."""
