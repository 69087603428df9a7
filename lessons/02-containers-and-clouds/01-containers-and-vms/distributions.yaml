apiVersion: v1
kind: Pod
metadata:
  name: ubuntu
spec:
  nodeName: worker-1
  containers:
    - name: ubuntu
      image: ubuntu:24.04
      command: [sleep, '111111']
---
apiVersion: v1
kind: Pod
metadata:
  name: alpine
spec:
  nodeName: worker-1
  containers:
    - name: alpine
      image: alpine:3.20
      command: [sleep, '222222']
      resources:
        limits:
          memory: 64Mi
---
apiVersion: v1
kind: Pod
metadata:
  name: centos
spec:
  nodeName: worker-1
  containers:
    - name: centos
      image: centos:7
      command: [sleep, '333333']
