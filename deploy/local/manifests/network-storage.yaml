# Volumes that any worker can mount and that outlive it, like the regional disks of a cloud.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: network
provisioner: local.triad.dev/folder
parameters: {attachment: network}
reclaimPolicy: Delete
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
