apiVersion: v1
kind: Pod
metadata:
  name: busy-1
spec:
  nodeName: worker-1
  containers:
    - name: web
      image: nginx:1.30
      resources:
        requests:
          cpu: 1200m
---
apiVersion: v1
kind: Pod
metadata:
  name: busy-2
spec:
  nodeName: worker-2
  containers:
    - name: web
      image: nginx:1.30
      resources:
        requests:
          cpu: 200m
