# Restarts the controller with your code.
kubectl create configmap site-controller \
  --from-file=controller.mjs --from-file=api.mjs \
  --dry-run=client -o yaml | kubectl apply -f -
app=deployment/site-controller
kubectl rollout restart $app
kubectl rollout status $app --timeout=20s | tail -1
sleep 2
kubectl logs $app --tail=20
