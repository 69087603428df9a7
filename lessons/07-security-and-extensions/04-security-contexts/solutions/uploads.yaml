apiVersion: apps/v1
kind: Deployment
metadata:
  name: uploads
spec:
  selector:
    matchLabels: {app: uploads}
  template:
    metadata:
      labels: {app: uploads}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: uploads
          image: busybox:1.36
          command: [sh, -c, chown 1000 /tmp && sleep infinity]
          securityContext:
            capabilities:
              drop: [ALL]
              add: [CHOWN]
