apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: shop
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              cat /data/prices.txt || exit 1
              while true; do
                echo "$(date +%T) new order" >> /data/shop.log
                sleep 5
              done
          volumeMounts:
            - {name: data, mountPath: /data}
      initContainers:
        - name: download
          image: busybox:1.36
          command: [wget, -O, /data/prices.txt, 'http://prices']
          volumeMounts:
            - {name: data, mountPath: /data}
        - name: logs
          image: busybox:1.36
          restartPolicy: Always
          command: [tail, -F, /data/shop.log]
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          emptyDir: {}
