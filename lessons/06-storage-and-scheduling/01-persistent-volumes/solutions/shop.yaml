apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
          volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html
      volumes:
        - name: pages
          persistentVolumeClaim:
            claimName: shop
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: shop-disk
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  capacity:
    storage: 2Gi
  local:
    path: /srv/shop
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values: [worker-2]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shop
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 2Gi
