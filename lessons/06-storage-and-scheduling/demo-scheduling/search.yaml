apiVersion: v1
kind: Pod
metadata:
  name: search
spec:
  containers:
    - name: search
      image: nginx:1.30
      resources:
        requests:
          cpu: 1500m
