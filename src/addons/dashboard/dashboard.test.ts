import { describe, expect, test } from 'vitest';
import type { Deployment } from '../../api/types.gen.ts';
import { pressButton } from '../../lib/web/html-form.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import { migrateHistory } from '../../session/migration/migrate-history.ts';
import { buildSavedState } from '../../session/migration/saved-state.ts';
import { Player } from '../../session/player.ts';
import { defaultEpoch } from '../../world/definition.ts';

const recommended =
  'https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml';
const proxyPath =
  '/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/';
const home = `http://localhost:8001${proxyPath}`;

/** Returns a page's text, with one space in place of its tags. */
const textOf = (html: string): string =>
  html
    .replace(/^.*<body>/s, '')
    .replaceAll(/(<[^>]*>|\s)+/g, ' ')
    .replaceAll('&quot;', '"');

const player = new Player({ world: 'three-nodes', seed: 1, epoch: defaultEpoch });
const type = (line: string): string => player.command('console', line);
const open = (url: string): string => textOf(player.visit(url));
const replicas = (): string => type('kubectl get deployment web -o jsonpath={.spec.replicas}');

function press(label: string, fields?: Record<string, string>): string {
  const request = player.page && pressButton(player.page, label, fields);
  if (request === undefined) throw new Error(`no button ${label} in ${player.page?.body}`);
  return textOf(player.visit(request.url, request));
}

function signIn(address: string, account: string, flags = ''): string {
  const token = type(`kubectl create token ${account} ${flags}`);
  open(`${address}login`);
  return press('Sign in', { token });
}

// The tests continue with one cluster, because each boot is expensive.
describe('the Dashboard', () => {
  test('is installed with 14 objects, and refuses a wrong token', () => {
    expect(type(`kubectl apply -f ${recommended}`).match(/ created$/gm)).toHaveLength(14);
    type('kubectl create deployment web --image=nginx:1.27; kubectl create sa dev');
    type('kubectl -n kubernetes-dashboard rollout status deployment kubernetes-dashboard');
    type('kubectl proxy > /dev/null & sleep 3');
    expect(open(home)).toContain('Sign in');
    expect(press('Sign in', { token: 'guess' })).toContain('Invalid credentials provided');
  });

  test("shows and changes only what the token's account may", () => {
    const empty = signIn(home, 'dev');
    expect(empty).toContain('There is nothing to display here');
    expect(empty).toContain('"system:serviceaccount:default:dev" cannot list resource "pods"');
    type('kubectl create rolebinding view --clusterrole=view --serviceaccount=default:dev');
    expect(open(home)).toMatch(/web 1\/1 .* nginx:1.27 .* web-\S+ 1\/1 Running/);
    expect(press('Show', { namespace: 'kube-system' })).toContain('in the namespace "kube-system"');
    open(`${home}scale?kind=deployments&name=web`);
    expect(press('Scale', { replicas: '2' })).toContain(
      'cannot update resource "deployments/scale"',
    );
    type('kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:dev');
    expect(press('Scale', { replicas: 'many' })).toContain('Enter a whole number');
    press('Scale', { replicas: '2' });
    expect(player.page?.url).toBe(`${home}list?kind=deployments&namespace=default`);
    expect(replicas()).toBe('2');
  });

  test('signs in and scales again in a replay that draws other random numbers', () => {
    const { definition, now: at } = player.world;
    const inputs = [...player.inputs];
    const options = { definition, epoch: defaultEpoch, inputs };
    const original = { definition, epoch: defaultEpoch, machines: player.world.machines };
    const { book } = buildSavedState(
      { ...new HeadlessEngine({ ...options, seed: 1 }), ...original },
      inputs,
      { at, hash: '' },
    );
    // Without the recorded keys, the forms' CSRF tokens differ too.
    const names = Object.entries(book).filter(([key]) => !key.startsWith('key '));
    const steps = migrateHistory<HeadlessEngine>(
      {
        inputs,
        book: Object.fromEntries(names),
        open: (choices) => new HeadlessEngine({ ...options, seed: 2, book: choices }),
        advance: (engine, to) => engine.advance(to),
      },
      undefined,
    );
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    const web = step.value.engine.observer.cluster.find<Deployment>('Deployment', 'web', 'default');
    expect(web?.spec?.replicas).toBe(2);
    expect(step.value.inputs).not.toEqual(inputs);
  });

  test('shows details, events and logs, and keeps them text', () => {
    expect(open(`${home}detail?kind=deployments&name=web`)).toMatch(
      /app=web .* Pods .* web-\S+ .* Events .* Scaled up replica set/,
    );
    type(`kubectl run talk --image=busybox -- sh -c 'echo "<a href=/x>hi</a>"; sleep 9999'`);
    type(`kubectl create configmap note --from-literal='a=</pre><form>'`);
    type('kubectl wait --for=condition=Ready pod/talk');
    expect(player.visit(`${home}logs?kind=pods&name=talk`)).toContain('&lt;a href=/x&gt;hi');
    expect(player.visit(`${home}detail?kind=configmaps&name=note`)).not.toContain('<form>');
    expect(player.visit(`${home}overview?namespace="><b>&section=<i>`)).not.toMatch(/"><b>|<i>/);
  });

  test('deletes only after a confirmation with the CSRF token', () => {
    const address = `${home}delete?kind=configmaps&name=note`;
    expect(player.visit(address, { method: 'POST', body: '' })).toBe('CSRF validation failed\n');
    expect(open(`${home}delete?kind=configmaps&name=`)).toContain('names no object');
    expect(open(address)).toContain('Delete note?');
    expect(type('kubectl get configmap note -o name')).toBe('configmap/note\n');
    expect(press('Delete')).toMatch(/^(?!.*note).*kube-root-ca.crt/);
  });

  test('keeps a session across a restart, and ends it on sign out and when the account is gone', () => {
    type('kubectl -n kubernetes-dashboard delete pod -l k8s-app=kubernetes-dashboard; sleep 15');
    expect(open(home)).toContain('default/dev');
    press('Sign out');
    expect(open(home)).toContain('Sign in');
    signIn(home, 'dev');
    type('kubectl delete sa dev; kubectl create sa dev');
    expect(open(home)).toContain('logged out because your token is invalid');
  });

  test('has a certificate warning at a node port, can be forwarded, and has no login over plain HTTP', () => {
    type(
      `kubectl -n kubernetes-dashboard patch svc kubernetes-dashboard -p '{"spec":{"type":"NodePort","ports":[{"port":443,"nodePort":30043}]}}'`,
    );
    type('kubectl proxy --port=8002 --address=0.0.0.0 --accept-hosts=. > /dev/null & sleep 2');
    const nodePort = 'https://worker-1:30043/';
    expect(open(nodePort)).toBe('ERR_CERT_AUTHORITY_INVALID');
    expect(type(`curl -sS ${nodePort}`)).toContain('curl: (60)');
    expect(open('http://worker-1:30043/')).toContain('HTTP request to an HTTPS server');
    player.visit(nodePort, { isTrusted: true });
    expect(signIn(nodePort, 'dev')).toContain('nginx:1.27');
    type(
      'kubectl -n kubernetes-dashboard port-forward svc/kubernetes-dashboard 8443:443 & sleep 2',
    );
    expect(type('curl -sk https://localhost:8443')).toContain('<title>Sign in');
    expect(open(`http://192.168.56.2:8002${proxyPath}`)).toContain('Insecure access detected');
    expect(type(`curl -s ${home}`)).not.toContain('Insecure access');
    type(
      `ssh control-plane 'kubectl --kubeconfig /etc/kubernetes/admin.conf proxy --address=0.0.0.0 --accept-hosts=.' > /dev/null & sleep 2`,
    );
    const remote = `http://control-plane:8001${proxyPath}`;
    expect(open(remote)).toContain('Insecure access');
    expect(type(`curl -s ${remote}`)).toContain('Insecure access');
  });

  test('shows usage once metrics-server runs, and ends an idle session', () => {
    type(
      'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    );
    type(
      `kubectl -n kubernetes-dashboard patch deployment kubernetes-dashboard --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--token-ttl=20"}]'; sleep 130`,
    );
    expect(open('https://worker-1:30043/')).toContain('logged out because your token has expired');
    expect(signIn(home, 'dev')).toMatch(/CPU Memory .* \d+m \d+Mi/);
  });

  test('is also served as Headlamp, while its old chart repository is gone', () => {
    type(
      'kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/headlamp/main/kubernetes-headlamp.yaml',
    );
    type('kubectl -n kube-system rollout status deployment headlamp');
    type('kubectl -n kube-system port-forward service/headlamp 8080:80 > /dev/null & sleep 2');
    expect(signIn('http://localhost:8080/', 'dev')).toMatch(/Headlamp .* web-\S+ .* \d+Mi/);
    expect(type('helm repo add dashboard https://kubernetes.github.io/dashboard/')).toContain(
      'index.yaml : 404 Not Found',
    );
  });
});
