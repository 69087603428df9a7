apiVersion: v1
kind: PersistentVolume
metadata:
  name: notes-disk
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  capacity:
    storage: 10Gi
  local:
    path: /srv/notes
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values: [worker-1]
