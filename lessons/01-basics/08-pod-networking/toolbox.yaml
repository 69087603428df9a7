# A Pod to look around from.
apiVersion: v1
kind: Pod
metadata:
  name: toolbox
spec:
  tolerations:
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
  containers:
    - name: toolbox
      image: busybox:1.36
      command: ["sleep", "infinity"]
