apiVersion: v1
kind: Pod
metadata:
  name: report
  namespace: finance
spec:
  containers:
    - name: Web
      image: nginx:1.30
      resources:
        requests:
          memory: 128Gi
