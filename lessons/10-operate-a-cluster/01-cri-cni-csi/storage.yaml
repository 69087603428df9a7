apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: cloud-disk
provisioner: ebs.csi.aws.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
spec:
  storageClassName: cloud-disk
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
