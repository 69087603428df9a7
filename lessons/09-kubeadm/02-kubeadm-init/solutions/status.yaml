apiVersion: v1
kind: Pod
metadata:
  name: status
spec:
  hostNetwork: true
  containers:
    - name: nginx
      image: nginx
