apiVersion: example.com/v1
kind: Site
metadata:
  name: shop
spec:
  image: nginx:1.30
  size: 1
