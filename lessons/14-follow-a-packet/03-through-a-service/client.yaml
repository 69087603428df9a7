apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  nodeName: worker-1
  containers:
    - name: tools
      image: nicolaka/netshoot
      command: [sleep, infinity]
