apiVersion: v1
kind: Pod
metadata:
  name: blog-1
  labels:
    app: blog
    env: prod
spec:
  containers:
    - name: nginx
      image: nginx:1.30
---
apiVersion: v1
kind: Pod
metadata:
  name: blog-2
  labels:
    app: blog
    env: test
spec:
  containers:
    - name: nginx
      image: nginx:1.30
---
apiVersion: v1
kind: Pod
metadata:
  name: blog-3
  labels:
    app: blog
    env: test
spec:
  containers:
    - name: nginx
      image: nginx:1.30
---
apiVersion: v1
kind: Pod
metadata:
  name: wiki-1
  labels:
    app: wiki
    env: test
spec:
  containers:
    - name: nginx
      image: nginx:1.30
