# Requests the Secret db with the token of the Pod in which it runs.
cd /var/run/secrets/kubernetes.io/serviceaccount || exit
curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
  https://kubernetes.default.svc/api/v1/namespaces/default/secrets/db | grep -e '"password": "' -e '"message"'
