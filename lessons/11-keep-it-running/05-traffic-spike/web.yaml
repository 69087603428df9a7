apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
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
            - name: START_SECONDS
              value: "10"
            - name: WORK_MS
              value: "20"
          resources:
            requests:
              cpu: 200m
              memory: 64Mi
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
