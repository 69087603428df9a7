apiVersion: v1
kind: Pod
metadata:
  name: shop-by-hand
  labels: {app: storefront}
spec:
  containers:
    - name: shop
      image: gcr.io/kuar-demo/kuard-amd64:green
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: {app: storefront}
  ports:
    - {port: 80, targetPort: 8080}
