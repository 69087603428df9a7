/** The command lines that the build profiles. A new program needs no entry here. */

/** The worker's first file has all the code for the opening and this command. */
export const firstCommand = 'kubectl get nodes';

export interface EverydayCommand {
  readonly line: string;
  /** A command line with all of these words prefetches the chunks that this one used. */
  readonly hint?: string;
}

/** They run in this order in one world, and show which deferred code is used together. */
export const everydayCommands: readonly EverydayCommand[] = [
  { line: `ls -l; echo "$HOME" $(pwd) > /tmp/a; printf '%s\\n' b | cat /tmp/a - | grep b | head` },
  { line: 'ssh worker-1 sudo systemctl is-active kubelet' },
  { line: 'kubectl run web --image=nginx', hint: 'kubectl run' },
  { line: 'kubectl get pods,services -o wide; kubectl get pod web -o yaml' },
  { line: 'kubectl describe pod web', hint: 'kubectl describe' },
  { line: 'kubectl logs web', hint: 'kubectl logs' },
  { line: 'kubectl exec web -- hostname', hint: 'kubectl exec' },
  { line: 'kubectl create deployment hello --image=nginx --replicas=2', hint: 'kubectl create' },
  { line: 'kubectl expose deployment hello --port=80', hint: 'kubectl expose' },
  { line: 'kubectl exec web -- curl -s hello', hint: 'curl' },
  { line: 'kubectl apply -f nginx-deployment.yaml', hint: 'kubectl apply' },
  {
    line: 'kubectl set image deployment hello nginx=nginx:1.27; kubectl rollout status deployment hello',
    hint: 'kubectl rollout',
  },
  { line: 'kubectl scale deployment hello --replicas=1', hint: 'kubectl scale' },
  { line: 'kubectl delete deployment hello', hint: 'kubectl delete' },
  { line: 'kubectl explain pod.spec', hint: 'kubectl explain' },
];
