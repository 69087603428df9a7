apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  nodeName: worker-1
  containers:
    - name: tools
      image: nicolaka/netshoot
      command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  nodeName: worker-1
  containers:
    - name: cache
      image: traefik/whoami
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {app: web}
spec:
  nodeName: worker-2
  containers:
    - name: web
      image: traefik/whoami
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  clusterIP: 10.96.0.50
  selector: {app: web}
  ports:
    - {port: 80, nodePort: 30080}
