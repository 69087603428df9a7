apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  containers:
    - name: cache
      image: nginx:1.30
      resources:
        requests:
          cpu: 100m
