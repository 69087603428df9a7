apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 1
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: api
          image: gcr.io/kuar-demo/kuard-amd64:blue
          command: [sh, -c, 'sleep 20; exec /kuard']
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /ready, port: http}}
          livenessProbe: {httpGet: {path: /healthy, port: http}, failureThreshold: 2}
          startupProbe: {tcpSocket: {port: http}, failureThreshold: 15}
