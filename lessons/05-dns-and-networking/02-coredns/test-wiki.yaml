apiVersion: v1
kind: Pod
metadata:
  name: dns-test
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: others
      image: nicolaka/netshoot
      command: [sleep, infinity]
      readinessProbe:
        exec:
          command: [sh, -c, "host kubernetes.default && host example.com"]
        periodSeconds: 4
        timeoutSeconds: 2
        failureThreshold: 1
    - name: wiki
      image: nicolaka/netshoot
      command: [sleep, infinity]
      readinessProbe:
        exec:
          command: [sh, -c, "host wiki.corp.example | grep -w 192.168.56.50"]
        periodSeconds: 4
        timeoutSeconds: 2
        failureThreshold: 1
