apiVersion: apps/v1
kind: Deployment
metadata:
  name: prices
spec:
  replicas: 1
  selector:
    matchLabels:
      app: prices
  template:
    metadata:
      labels:
        app: prices
    spec:
      containers:
        - name: prices
          image: hashicorp/http-echo:1.0
          args: ['-text=tea 3, coffee 4']
---
apiVersion: v1
kind: Service
metadata:
  name: prices
spec:
  selector:
    app: prices
  ports:
    - port: 80
      targetPort: 5678
