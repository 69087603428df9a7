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
        - name: shop
          image: kubarium/shop:1.0
          env:
            - {name: START_SECONDS, value: '2'}
            # With the CPU limit, a Pod makes 2.5 pages a second.
            - {name: WORK_MS, value: '80'}
            - {name: MAX_QUEUE, value: '5'}
          resources:
            limits:
              cpu: 200m
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
          lifecycle:
            preStop:
              sleep:
                seconds: 3
