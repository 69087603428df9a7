/** Everyday commands with kubectl 1.31, which is two minor versions older than the server. */
import type { ParityCase } from './cases.ts';

const waits = (line: string) => ({ line, speed: 20 });

export const olderClient: ParityCase = {
  name: 'older-client',
  kubectl: '1.31',
  setup: 'true',
  settleMs: 1_000,
  files: {
    'pod.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata: {name: solo}\nspec:\n  containers:\n' +
      '  - {name: c, image: "busybox:1.36", command: [sh, -c, "echo up; sleep 1000"]}\n',
  },
  commands: [
    'kubectl get nodes',
    'kubectl create deployment web --image=nginx:1.16.1 --replicas=2',
    waits('kubectl rollout status deploy/web'),
    'kubectl apply -f pod.yaml',
    waits('kubectl wait --for=condition=Ready pod/solo'),
    'kubectl get pods -o wide',
    'kubectl logs solo',
    'kubectl exec solo -- sh -c "echo in; exit 4"',
    'echo typed | kubectl exec -i solo -- cat',
    'kubectl label pod solo tier=back',
    'kubectl describe deploy web',
    'kubectl set image deploy/web nginx=nginx:1.25',
    waits('kubectl rollout status deploy/web'),
    'kubectl rollout history deploy/web',
    'kubectl rollout undo deploy/web',
    'kubectl scale deploy web --replicas=3',
    { line: 'kubectl get deploy -w', speed: 30, mostMs: 1_500 },
    waits('kubectl delete pod solo'),
    waits('kubectl delete deploy web'),
    'kubectl get deploy',
  ],
};
