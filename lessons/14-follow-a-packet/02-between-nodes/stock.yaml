apiVersion: v1
kind: Pod
metadata:
  name: stock
  labels:
    app: stock
spec:
  nodeName: worker-2
  containers:
    - name: web
      image: traefik/whoami
