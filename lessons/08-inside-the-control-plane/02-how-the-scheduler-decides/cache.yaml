apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  nodeSelector:
    disk: ssd
  containers:
    - name: web
      image: nginx:1.30
