/** The everyday use that the build profiles. A new program needs no entry here. */
import type { Lesson } from '../src/lesson/lesson.ts';

export interface ProfileStep {
  /** A lesson to open before the command line is typed. */
  readonly lesson?: Lesson;
  readonly line: string;
  /** A command line with all of these words prefetches the chunks that this step used. */
  readonly hint?: string;
}

const ingressManifest =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml';

const lesson: Lesson = {
  id: 'profile',
  minutes: 1,
  world: { name: 'three-nodes', seed: 1 },
  setup: { apply: [], files: [{ path: 'notes.txt', text: 'notes' }], run: [{ command: 'true' }] },
  names: { first: 'nodes[0].metadata.name' },
  steps: [
    {
      id: 'first',
      goals: [
        { id: 'cel', cel: 'nodes.exists(n, n.metadata.name == "worker-1") && size(pods) > 0' },
        { id: 'assert', assert: { kind: 'Node', metadata: { name: 'worker-1' } } },
      ],
      hints: [],
    },
  ],
};

/**
 * The steps run in this order. The worker's first file has all the code for the opening and the first
 * step. The others show which deferred code is used together.
 */
export const profileSteps: readonly ProfileStep[] = [
  { line: 'kubectl get nodes' },
  { line: `ls -l; echo "$HOME" $(pwd) > /tmp/a; printf '%s\\n' b | cat /tmp/a - | grep b | head` },
  { line: 'for i in 1 2; do if [ $i = 1 ]; then sleep 1 && echo $i; fi; done' },
  { line: 'ssh worker-1 sudo systemctl is-active kubelet' },
  // The first pull loads the catalogue of images.
  { line: 'ssh worker-1 sudo crictl pull nginx' },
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
  // An add-on stands for manifests with RBAC, Jobs, volumes and probes.
  { line: `kubectl apply -f ${ingressManifest}; sleep 30`, hint: 'kubectl apply ingress-nginx' },
  { line: 'kubectl apply -f https://k8s.io/examples/application/web/web.yaml' },
  { line: 'kubectl explain pod.spec', hint: 'kubectl explain' },
  { line: 'docker run --rm hello-world', hint: 'docker' },
  {
    line: `printf 'FROM nginx\\nRUN touch a' > Dockerfile; docker build -t a .`,
    hint: 'docker build',
  },
  { line: 'helm create shop; helm template shop > /dev/null', hint: 'helm' },
  { line: 'helm install shop ./shop', hint: 'helm install' },
  { lesson, line: 'true', hint: 'lesson' },
  // This stands for every fault that stops the control plane.
  { line: 'ssh control-plane sudo kubeadm reset -f; sleep 20', hint: 'kubeadm reset' },
];
