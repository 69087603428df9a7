apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  nodeName: worker-2
  containers:
    - name: report
      image: busybox:1.36
      command: [sh, -c, 'echo "Orders today: $(expr 137 \* 23)"; sleep infinity']
