apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  namespace: shop
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: orders
          image: busybox:1.36
          env:
            - name: DB_HOST
              value: old-db
          command:
            - sh
            - -c
            - |
              if ! nc -z -w 2 "$DB_HOST" 6379 2>/dev/null; then
                echo "FATAL cannot reach $DB_HOST"
                exit 1
              fi
              echo "INFO connected to $DB_HOST"
              sleep infinity
