apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments
spec:
  replicas: 1
  selector:
    matchLabels:
      app: payments
  template:
    metadata:
      labels:
        app: payments
    spec:
      priorityClassName: high
      schedulerName: kube-scheduler
      containers:
        - name: payments
          image: nginx:1.30
          resources:
            requests:
              cpu: 800m
