import { beforeAll, expect, test } from 'vitest';
import { readApiRequests } from './api-request.ts';
import type { ApiRequestView, Grant } from './api-request-data.ts';
import { DiagramHarness } from './testing.ts';

let world: DiagramHarness;
const asRobot = '--as=system:serviceaccount:default:robot';

beforeAll(() => {
  world = new DiagramHarness();
  world.run(
    'kubectl create sa robot; kubectl create sa idle; kubectl create ns shop; kubectl create ns strict',
    'kubectl label ns strict pod-security.kubernetes.io/enforce=restricted',
    'kubectl create role reader --verb=get,list --resource=pods',
    'kubectl create rolebinding read --role=reader --serviceaccount=default:robot',
    'kubectl create rolebinding broken --role=missing --user=ann',
    `kubectl run app --image=nginx --overrides='{"spec":{"serviceAccountName":"robot"}}'`,
    'kubectl wait --for=condition=Ready pod/app --timeout=90s',
  );
}, 60_000);

const latest = (target?: string): ApiRequestView =>
  readApiRequests(target === undefined ? undefined : world.subjectOf(target), world.engine)[0]!;

function grantSummary({ binding, role, rules, otherNamespace, isRoleMissing }: Grant): string {
  const misses = (rules[0] ?? []).filter(({ matches }) => !matches).map(({ name }) => name);
  const problems = [...misses, otherNamespace && 'namespace', isRoleMissing && 'missing'];
  return `${binding.name}>${role.name}(${problems.filter(Boolean).join()})`;
}

function summaryOf({
  action,
  authentication,
  authorization,
  admission,
  result,
}: ApiRequestView): string {
  return [
    `${action.verb} ${action.resource}`,
    `${authentication.method}:${(authentication.actsAs || authentication.caller).split(':').at(-1)}`,
    authorization && (authorization.isAllowed ? 'allowed' : 'denied'),
    ...(authorization?.grants.map(grantSummary) ?? []),
    admission?.refusedBy,
    result.status.slice(0, 3),
    result.effect !== 'none' && result.effect,
  ]
    .filter(Boolean)
    .join(' ');
}

const admin = 'certificate:kubernetes-admin allowed kubeadm:cluster-admins>cluster-admin()';
const fromPod = (options: string) =>
  `kubectl exec app -- sh -c 'curl -k ${options} https://kubernetes/api/v1/namespaces/default/pods'`;
const token =
  '-H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"';

test.each([
  ['kubectl describe pod app', `get pods ${admin} 200`],
  ['kubectl logs app', `get pods/log ${admin} 200`],
  [
    'kubectl create cm a --dry-run=client -o yaml | kubectl apply -f -',
    `create configmaps ${admin} 201 stored`,
  ],
  ['kubectl create cm b --dry-run=server', `create configmaps ${admin} 201 dry-run`],
  ['kubectl create cm a', `create configmaps ${admin} 409`],
  ['kubectl run root --image=nginx -n strict', `create pods ${admin} PodSecurity 403`],
  [`kubectl get pods ${asRobot}`, 'list pods certificate:robot allowed read>reader() 200'],
  [
    `kubectl delete pod app ${asRobot}`,
    'delete pods certificate:robot denied read>reader(verbs) 403',
  ],
  [
    `kubectl get deploy ${asRobot}`,
    'list deployments.apps certificate:robot denied read>reader(apiGroups,resources) 403',
  ],
  [
    `kubectl get pods -n shop ${asRobot}`,
    'list pods certificate:robot denied read>reader(namespace) 403',
  ],
  ['kubectl get pods --as=ann', 'list pods certificate:ann denied broken>missing(missing) 403'],
  [
    `kubectl auth can-i delete pods ${asRobot}`,
    'delete pods certificate:robot denied read>reader(verbs) 201',
  ],
  [fromPod(token), 'list pods service-account:robot allowed read>reader() 200'],
  [fromPod(''), 'list pods none:anonymous denied 403'],
  [fromPod('-H "Authorization: Bearer wrong"'), 'list pods token: 401'],
])('explains %s', (command, expected) => {
  world.run(command);
  expect(summaryOf(latest())).toBe(expected);
});

test('names the plugins that changed an object, and the fields', () => {
  world.run('kubectl run plain --image=nginx');
  const { admission, action } = latest();
  expect(action.name).toBe('plain');
  expect(admission?.changes).toContainEqual({
    plugin: 'DefaultTolerationSeconds',
    paths: ['spec.tolerations'],
  });
});

test('a selection shows the requests of its own users, with the rules of their time', () => {
  world.run(fromPod(token), 'kubectl delete role reader');
  for (const target of ['ServiceAccount/robot', 'RoleBinding/read', 'Pod/app']) {
    expect(summaryOf(latest(target))).toBe(
      'list pods service-account:robot allowed read>reader() 200',
    );
  }
  expect(latest('ServiceAccount/idle')).toBeUndefined();
  expect(latest('component/control-plane/kube-apiserver').action.verb).toBe('delete');
});
