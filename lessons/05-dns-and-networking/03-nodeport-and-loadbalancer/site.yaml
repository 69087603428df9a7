apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  replicas: 2
  selector:
    matchLabels:
      app: site
  template:
    metadata:
      labels:
        app: site
    spec:
      # One Pod on each worker.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: site
      containers:
        - name: site
          image: traefik/whoami
---
apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector:
    app: site
  ports:
    - port: 80
