# Makes an overlay's `images:` also rewrite TRIAD_IMAGE, the image of snapshot and restore Jobs.
images:
  - kind: Deployment
    path: spec/template/spec/containers[]/env[]/value
