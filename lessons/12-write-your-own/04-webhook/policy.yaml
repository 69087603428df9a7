apiVersion: apps/v1
kind: Deployment
metadata:
  name: policy
  namespace: policy
spec:
  selector:
    matchLabels:
      app: policy
  template:
    metadata:
      labels:
        app: policy
    spec:
      containers:
        - name: policy
          image: policy:v1
          readinessProbe:
            tcpSocket:
              port: 8443
            periodSeconds: 2
          volumeMounts:
            - name: tls
              mountPath: /tls
      volumes:
        - name: tls
          secret:
            secretName: tls
---
apiVersion: v1
kind: Service
metadata:
  name: policy
  namespace: policy
spec:
  selector:
    app: policy
  ports:
    - port: 443
      targetPort: 8443
