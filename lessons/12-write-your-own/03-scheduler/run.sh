# Restarts the scheduler with your code.
kubectl create configmap my-scheduler \
  --from-file=scheduler.mjs --from-file=api.mjs \
  --dry-run=client -o yaml | kubectl apply -f -
app=deployment/my-scheduler
pods="pods -l app=my-scheduler"
old=$(kubectl get $pods -o name)
kubectl rollout restart $app
[ -z "$old" ] || kubectl wait --for=delete $old >/dev/null
# Waits until the new Pod is ready, or has crashed.
for second in $(seq 20); do
  kubectl rollout status $app --timeout=1s 2>&1 |
    grep successfully && break
  kubectl get $pods 2>&1 | grep -E 'Error|BackOff' && break
done
sleep 2
kubectl logs $app --tail=20
