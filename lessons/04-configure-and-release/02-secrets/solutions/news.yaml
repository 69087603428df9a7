apiVersion: apps/v1
kind: Deployment
metadata:
  name: news
  namespace: marketing
spec:
  replicas: 1
  selector:
    matchLabels:
      app: news
  template:
    metadata:
      labels:
        app: news
    spec:
      containers:
        - name: news
          image: nginx:1.30
          env:
            - name: MAIL_PASSWORD
              valueFrom:
                secretKeyRef: {name: mail, key: password}
          volumeMounts:
            - {name: keys, mountPath: /etc/keys}
      volumes:
        - name: keys
          secret: {secretName: signing}
