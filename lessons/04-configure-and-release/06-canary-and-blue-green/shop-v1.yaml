apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-v1
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
      version: v1
  template:
    metadata:
      labels:
        app: shop
        version: v1
    spec:
      containers:
        - name: shop
          image: hashicorp/http-echo:1.0
          args: ['-text=v1']
          readinessProbe:
            httpGet:
              path: /
              port: 5678
            initialDelaySeconds: 5
            periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 5678
      nodePort: 30080
