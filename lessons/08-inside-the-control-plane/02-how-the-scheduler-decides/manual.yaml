apiVersion: v1
kind: Pod
metadata:
  name: manual
spec:
  schedulerName: by-hand
  containers:
    - name: web
      image: nginx:1.30
