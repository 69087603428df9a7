apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  initContainers:
    - name: prepare
      image: busybox:1.36
      command: [sh, -c, 'sleep 10; date > /work/index.html']
      volumeMounts:
        - name: page
          mountPath: /work
  containers:
    - name: nginx
      image: nginx:1.30
      volumeMounts:
        - name: page
          mountPath: /usr/share/nginx/html
  volumes:
    - name: page
      emptyDir: {}
