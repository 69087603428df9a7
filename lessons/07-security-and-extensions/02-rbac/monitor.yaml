apiVersion: apps/v1
kind: Deployment
metadata:
  name: monitor
  namespace: shop
spec:
  selector:
    matchLabels: {app: monitor}
  template:
    metadata:
      labels: {app: monitor}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: monitor
          image: alpine/kubectl:1.37.4
          command: [sh, -c]
          args:
            - while true; do kubectl get deployments; sleep 30; done
