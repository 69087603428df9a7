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
---
apiVersion: v1
kind: Service
metadata:
  name: stock
spec:
  clusterIP: 10.96.0.51
  selector:
    app: stock
  ports:
    - port: 80
