apiVersion: apps/v1
kind: Deployment
metadata:
  name: reports
spec:
  replicas: 2
  selector:
    matchLabels:
      app: reports
  template:
    metadata:
      labels:
        app: reports
    spec:
      priorityClassName: high
      containers:
        - name: reports
          image: nginx:1.30
          resources:
            requests:
              cpu: 1500m
