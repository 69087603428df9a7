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
          volumeMounts: [{name: shared, mountPath: /data}]
      initContainers:
        - name: logs
          image: busybox:1.36
          restartPolicy: Always
          args: [sh, -c, 'tail -F /data/shop.log']
          volumeMounts: [{name: shared, mountPath: /data, readOnly: true}]
        - name: download
          image: busybox:1.36
          command: [sh, -c, 'wget -qO- prices > /data/prices.txt']
          volumeMounts: [{name: shared, mountPath: /data}]
      volumes: [{name: shared, emptyDir: {}}]
