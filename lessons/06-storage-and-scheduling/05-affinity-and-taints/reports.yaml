apiVersion: apps/v1
kind: Deployment
metadata:
  name: reports
spec:
  replicas: 4
  selector:
    matchLabels:
      app: reports
  template:
    metadata:
      labels:
        app: reports
    spec:
      tolerations:
        - key: team
          value: data
          effect: NoSchedule
      containers:
        - name: nginx
          image: nginx:1.30
