# Gives the API server a random key, waits for its restart, and writes the Secret db again.
ssh control-plane "sed -i s,KEY,$(head -c 32 /dev/urandom | base64), /etc/kubernetes/security/enc.yaml
  sed -i '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/security/enc.yaml' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 5
until kubectl get secret db > /dev/null 2>&1; do sleep 2; done
kubectl get secret db -o json | kubectl replace -f -
