apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: nginx
      image: nginx:1.30
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: api
data:
  settings.conf: |
    database = db-west-2
    timeout = 30
---
apiVersion: v1
kind: Pod
metadata:
  name: api
spec:
  containers:
    - name: server
      image: traefik/whoami
      volumeMounts:
        - {name: settings, mountPath: /etc/api}
  volumes:
    - name: settings
      configMap: {name: api}
