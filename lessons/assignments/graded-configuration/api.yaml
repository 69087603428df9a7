apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      containers:
        - name: api
          image: nginx:1.30
          env:
            - name: LOG_LEVEL
              value: debug
            - name: DB_PASSWORD
              value: plum-42
