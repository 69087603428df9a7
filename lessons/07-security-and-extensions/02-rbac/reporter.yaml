apiVersion: apps/v1
kind: Deployment
metadata:
  name: reporter
spec:
  selector:
    matchLabels: {app: reporter}
  template:
    metadata:
      labels: {app: reporter}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: reporter
          image: alpine/kubectl:1.37.4
          command: [sh, -c]
          args:
            - while true; do kubectl get pods; sleep 30; done
