apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels: {app: web, test: orders}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: web
      image: busybox:1.36
      command: [sleep, infinity]
      readinessProbe:
        exec: {command: [wget, -q, -T, "1", -O, /dev/null, "http://orders.shop"]}
        periodSeconds: 3
        timeoutSeconds: 2
        failureThreshold: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: reports
  namespace: finance
  labels: {app: reports, test: orders}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: reports
      image: busybox:1.36
      command: [sleep, infinity]
      readinessProbe:
        exec: {command: [wget, -q, -T, "1", -O, /dev/null, "http://orders.shop"]}
        periodSeconds: 3
        timeoutSeconds: 2
        failureThreshold: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: toolbox
  namespace: finance
  labels: {app: toolbox, test: orders}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: toolbox
      image: busybox:1.36
      command: [sleep, infinity]
      readinessProbe:
        exec: {command: [wget, -q, -T, "1", -O, /dev/null, "http://orders.shop"]}
        periodSeconds: 3
        timeoutSeconds: 2
        failureThreshold: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: reports-copy
  namespace: shop
  labels: {app: reports, test: orders}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: reports-copy
      image: busybox:1.36
      command: [sleep, infinity]
      readinessProbe:
        exec: {command: [wget, -q, -T, "1", -O, /dev/null, "http://orders.shop"]}
        periodSeconds: 3
        timeoutSeconds: 2
        failureThreshold: 1
