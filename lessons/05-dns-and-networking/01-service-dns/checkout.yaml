apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  replicas: 1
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
          image: nicolaka/netshoot
          command:
            - sh
            - -c
            - |
              while true; do
                curl -sS -m 2 http://payments:80
                sleep 4
              done
