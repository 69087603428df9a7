# Sends a request to stock every few seconds, and logs the result.
apiVersion: v1
kind: Pod
metadata:
  name: checkout
spec:
  nodeName: worker-1
  containers:
    - name: tools
      image: nicolaka/netshoot
      command:
        - sh
        - -c
        - while true; do curl -sS -m 2 -o /dev/null STOCK_IP && echo OK; sleep 3; done
