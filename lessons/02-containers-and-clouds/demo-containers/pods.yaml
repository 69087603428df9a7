apiVersion: v1
kind: Pod
metadata:
  name: shop-a
spec:
  nodeName: worker-1
  containers:
    - name: shop
      image: learner/shop:v2
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-b
spec:
  nodeName: worker-1
  containers:
    - name: shop
      image: learner/shop:v2
