apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
  namespace: finance
spec:
  replicas: 2
  selector:
    matchLabels:
      app: billing
  template:
    metadata:
      labels:
        app: billing
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: billing
          image: busybox:1.36
          env:
            - name: LOG_FILE
              value: /tmp/billing.log
          command:
            - sh
            - -c
            - |
              log() { echo "$*" >> "$LOG_FILE"; }
              log ERROR "$(hostname): no tax rates"
              for i in $(seq 15); do
                log INFO "invoice $i sent"
              done
              sleep infinity
