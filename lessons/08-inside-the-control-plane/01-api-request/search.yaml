apiVersion: v1
kind: Pod
metadata:
  name: search
  namespace: shop
spec:
  containers:
    - name: web
      image: nginx:1.30
      resources:
        requests:
          cpu: 300m
