# Other StorageClasses can use this provisioner too, for example one for each zone.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: local.triad.dev/folder
reclaimPolicy: Delete
allowVolumeExpansion: true
volumeBindingMode: $binding_mode
