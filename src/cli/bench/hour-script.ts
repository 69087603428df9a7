/** Generates the session that the benchmarks replay: an hour of a learner's work. */

/** The simulated seconds between two commands. */
export const pauseSeconds = 6;

/** Returns the 30 commands with which a learner deploys, inspects, changes and deletes one app. */
function appCommands(app: string): string[] {
  return [
    'kubectl get nodes',
    `kubectl create deployment ${app} --image=nginx:1.27 --replicas=2`,
    'kubectl get pods',
    'kubectl get pods -o wide',
    `kubectl describe deployment ${app}`,
    `kubectl expose deployment ${app} --port=80`,
    'kubectl get services',
    `kubectl get endpointslices -l kubernetes.io/service-name=${app}`,
    `kubectl scale deployment ${app} --replicas=4`,
    'kubectl get pods --show-labels',
    `kubectl logs deployment/${app} | tail -n 5`,
    `kubectl exec deployment/${app} -- cat /etc/resolv.conf`,
    `kubectl create configmap ${app} --from-literal=colour=blue --dry-run=client -o yaml > ${app}.yaml`,
    `cat ${app}.yaml`,
    `kubectl apply -f ${app}.yaml`,
    `kubectl get deployment ${app} -o yaml`,
    `kubectl set image deployment/${app} nginx=nginx:1.28`,
    'kubectl get replicasets',
    `kubectl rollout status deployment/${app}`,
    `kubectl describe pod $(kubectl get pods -l app=${app} -o name | head -n 1 | cut -d/ -f2)`,
    'kubectl get events --sort-by=.lastTimestamp | tail -n 10',
    `kubectl label deployment ${app} team=shop`,
    'kubectl get all',
    'kubectl get pods -A',
    `kubectl get pods -o jsonpath='{.items[*].status.podIP}'`,
    'kubectl describe node worker-1',
    'ls -l',
    `kubectl delete service,configmap ${app}`,
    `kubectl delete deployment ${app}`,
    'kubectl get pods',
  ];
}

/** Returns the commands of the hour, or of its first `minutes`: ten for each minute. */
export function hourCommands(minutes = 60): string[] {
  const apps = Array.from({ length: Math.ceil(minutes / 3) }, (_, i) => `web-${i + 1}`);
  return apps.flatMap(appCommands).slice(0, minutes * 10);
}

/** Returns the commands with their pauses, as a script for `kubarium run --save`. */
export const hourScript = (minutes = 60): string =>
  hourCommands(minutes)
    .map((command) => `${command}\nsleep ${pauseSeconds}\n`)
    .join('');
