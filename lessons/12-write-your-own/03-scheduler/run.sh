# Restarts the scheduler with your code.
kubectl create configmap my-scheduler \
  --from-file=scheduler.mjs --from-file=api.mjs \
  --dry-run=client -o yaml | kubectl apply -f -
app=deployment/my-scheduler
kubectl rollout restart $app
kubectl rollout status $app --timeout=20s | tail -1
sleep 2
kubectl logs $app --tail=20
