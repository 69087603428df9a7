apiVersion: v1
kind: Pod
metadata:
  name: checkout
spec:
  priorityClassName: high
  containers:
    - name: checkout
      image: nginx:1.30
      resources:
        requests:
          cpu: 800m
