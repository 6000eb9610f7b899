# The usual file system of cloud disks. Growing it while it is mounted would need CAP_SYS_RESOURCE.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ext4
provisioner: local.triad.dev/folder
parameters: {fsType: ext4}
reclaimPolicy: Delete
allowVolumeExpansion: false
volumeBindingMode: $binding_mode
