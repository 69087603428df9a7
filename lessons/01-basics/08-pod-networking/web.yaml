apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  # Also reachable from the laptop.
  type: NodePort
  selector:
    app: web
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 4
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      tolerations:
        # No time limit: these Pods stay on an unreachable node.
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
      containers:
        - name: nginx
          image: nginxdemos/hello:plain-text
