# Makes the API server write an audit log, and mounts /etc/kubernetes/security in its Pod.
ssh control-plane "sed -i \
  -e '/- kube-apiserver$/a\    - --audit-policy-file=/etc/kubernetes/security/audit.yaml' \
  -e '/- kube-apiserver$/a\    - --audit-log-path=/var/log/kubernetes/audit.log' \
  -e '/volumeMounts:/a\    - {name: security, mountPath: /etc/kubernetes/security, readOnly: true}' \
  -e '/volumeMounts:/a\    - {name: log, mountPath: /var/log/kubernetes}' \
  -e '/volumes:/a\  - {name: security, hostPath: {path: /etc/kubernetes/security}}' \
  -e '/volumes:/a\  - {name: log, hostPath: {path: /var/log/kubernetes}}' \
  /etc/kubernetes/manifests/kube-apiserver.yaml"
