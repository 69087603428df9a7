apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments
spec:
  replicas: 2
  selector:
    matchLabels:
      app: payments
  template:
    metadata:
      labels:
        app: payments
    spec:
      priorityClassName: high
      nodeSelector:
        team: payments
      tolerations:
        - key: team
          value: payments
          effect: NoSchedule
      containers:
        - name: nginx
          image: nginx:1.30
