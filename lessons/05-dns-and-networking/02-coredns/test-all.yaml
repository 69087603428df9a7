apiVersion: v1
kind: Pod
metadata:
  name: dns-test
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: services
      image: nicolaka/netshoot
      command: [sleep, infinity]
      readinessProbe:
        exec:
          command: [sh, -c, "host kubernetes.default"]
        periodSeconds: 4
        timeoutSeconds: 2
        failureThreshold: 1
    - name: internet
      image: nicolaka/netshoot
      command: [sleep, infinity]
      readinessProbe:
        exec:
          command: [sh, -c, "host example.com"]
        periodSeconds: 4
        timeoutSeconds: 2
        failureThreshold: 1
    - name: company
      image: nicolaka/netshoot
      command: [sleep, infinity]
      readinessProbe:
        exec:
          command: [sh, -c, "host wiki.corp.example | grep -w 192.168.56.50 && host git.corp.example | grep -w 192.168.56.60"]
        periodSeconds: 4
        timeoutSeconds: 2
        failureThreshold: 1
