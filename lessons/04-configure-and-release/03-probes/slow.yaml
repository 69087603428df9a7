apiVersion: apps/v1
kind: Deployment
metadata:
  name: slow
spec:
  replicas: 1
  selector:
    matchLabels:
      app: slow
  template:
    metadata:
      labels:
        app: slow
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: slow
          image: kubarium/slow-start:1.0
          env:
            - name: START_SECONDS
              value: '30'
          livenessProbe:
            httpGet:
              path: /
              port: 8080
            periodSeconds: 3
            failureThreshold: 3
