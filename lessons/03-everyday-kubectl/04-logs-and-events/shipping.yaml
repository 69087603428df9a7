apiVersion: v1
kind: Pod
metadata:
  name: shipping
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: metrics
      image: busybox:1.36
      command: [sh, -c, 'echo "INFO metrics exporter started"; sleep infinity']
    - name: worker
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          echo "INFO worker started"
          if [ ! -e /state/skip ]; then
            touch /state/skip
            echo "INFO reading parcel 7312"
            echo "FATAL parcel 7312 has no address"
            exit 1
          fi
          echo "INFO waiting for parcels"
          sleep infinity
      volumeMounts:
        - {name: state, mountPath: /state}
  volumes:
    - {name: state, emptyDir: {}}
