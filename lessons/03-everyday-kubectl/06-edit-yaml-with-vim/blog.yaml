apiVersion: v1
kind: Pod
metadata:
  name: draft
  labels:
    app: draft
spec:
  containers:
  - name: debug
    image: busybox:1.36
    command: [sleep, infinity]
  - name: draft
    image: nginx:1.30
