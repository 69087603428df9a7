apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: kubarium/shop:1.0
          env:
            - name: WORK_MS
              value: "200"
            - name: MAX_QUEUE
              value: "10"
          resources:
            requests:
              cpu: 800m
            limits:
              cpu: 800m
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 5
          lifecycle:
            preStop:
              sleep:
                seconds: 3
