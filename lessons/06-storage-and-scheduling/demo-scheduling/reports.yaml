apiVersion: v1
kind: Pod
metadata:
  name: reports
spec:
  containers:
    - name: reports
      image: nginx:1.30
      resources:
        requests:
          cpu: "1"
