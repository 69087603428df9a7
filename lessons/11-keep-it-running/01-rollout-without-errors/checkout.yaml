apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  replicas: 2
  selector:
    matchLabels:
      app: checkout
  template:
    metadata:
      labels:
        app: checkout
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: checkout
          image: kubarium/shop:1.0
          env:
            - name: START_SECONDS
              value: "5"
            - name: WAIT_MS
              value: "2500"
            - name: GRACEFUL
              value: "false"
          lifecycle:
            preStop:
              exec:
                command: [sleep, "5"]
