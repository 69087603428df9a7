apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
spec:
  replicas: 1
  selector:
    matchLabels:
      app: cart
  template:
    metadata:
      labels:
        app: cart
    spec:
      containers:
        - name: cart
          image: kubarium/shop:1.0
          env:
            - name: NAME
              value: "cart"
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
