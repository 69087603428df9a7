apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: web
          image: traefik/whoami
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  externalTrafficPolicy: Local
  selector:
    app: shop
  ports:
    - port: 80
      nodePort: 30081
