/**
 * `npm run test:real-cluster -- FOLDER` runs the controller and the scheduler of the course "Write
 * your own" against a real control plane, whose programs are in that folder.
 */
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ControlPlane, eventually, kill } from './real-cluster/control-plane.mjs';

const course = join(import.meta.dirname, '../lessons/12-write-your-own');
const binaries = resolve(process.env.INIT_CWD ?? '.', process.argv[2] ?? '');
const missing = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl'].find(
  (name) => !existsSync(join(binaries, name)),
);
if (missing) {
  console.error(
    `${binaries} has no ${missing}. Usage: npm run test:real-cluster -- FOLDER (see docs/comparisons.md)`,
  );
  process.exit(2);
}

const cluster = new ControlPlane(binaries);
const kubectl = (line, input) => cluster.kubectl(line, input);
const read = (file) => readFileSync(join(course, file), 'utf8');
const apply = (...files) => kubectl('apply -f -', files.map(read).join('---\n'));
const field = (objects, path) => kubectl(`get ${objects} -o jsonpath={${path}}`);
const expectField = (claim, objects, path, value) =>
  eventually(claim, () => field(objects, `.items[*].${path}`) === value);
const expectSite = (claim, name) =>
  expectField(claim, `deploy,svc ${name}`, 'metadata.ownerReferences[0].name', `${name} ${name}`);
const expectWebOn = (claim, node) =>
  expectField(claim, 'pods -l app=web', 'spec.nodeName', `${node} ${node}`);
const replaceWebPods = () => kubectl('delete pods -l app=web --force');

/** Starts a lesson's finished program, with `api.mjs` beside it as in the ConfigMap. */
function startSolution(lesson, file, account) {
  const folder = join(cluster.folder, lesson);
  cpSync(join(course, lesson, 'api.mjs'), join(folder, 'api.mjs'));
  cpSync(join(course, lesson, 'solutions', file), join(folder, file));
  return cluster.startProgram(join(folder, file), account);
}

function expectLog(claim, pattern) {
  const log = join(cluster.folder, 'node.log');
  return eventually(claim, () => pattern.test(readFileSync(log, 'utf8')));
}

async function checkController() {
  const start = () => startSolution('02-controller', 'controller.mjs', 'site-controller');
  apply('02-controller/controller.yaml', '02-controller/role.yaml', '02-controller/sites.yaml');
  const controller = start();
  await expectLog('the first Role forbids the second watch', /cannot watch resource \W+deploy/);
  apply('02-controller/solutions/role.yaml');
  await expectSite('a Site owns a Deployment and a Service', 'blog');
  await expectField('each has its size', 'deploy blog docs', 'spec.replicas', '2 1');
  for (const kind of ['Service', 'Deployment']) {
    // A pending retry would repair the object without a watch.
    await sleep(6000);
    kubectl(`delete ${kind} blog`);
    await expectSite(`a deleted ${kind} comes back`, 'blog');
  }
  await expectSite('the second Site has its objects', 'docs');
  kubectl('delete site docs');
  await eventually(
    'the garbage collector deletes them with the Site',
    () => kubectl('get deploy,svc docs --ignore-not-found') === '',
  );
  await kill(controller);
  kubectl('delete deploy,svc blog');
  apply('02-controller/shop.yaml');
  start();
  await expectSite('a restart repairs a missed deletion', 'blog');
  await expectSite('a restart finds a new Site', 'shop');
}

async function checkScheduler() {
  for (const [name, price] of Object.entries({ tainted: '1', dear: '12', cheap: '8' })) {
    const node = { apiVersion: 'v1', kind: 'Node', metadata: { name, labels: { price } } };
    kubectl('create -f -', JSON.stringify(node));
  }
  kubectl('taint node tainted reserved:NoSchedule');
  apply('03-scheduler/scheduler.yaml', '03-scheduler/role.yaml');
  startSolution('03-scheduler', 'scheduler.mjs', 'my-scheduler');
  kubectl('apply -f -', read('03-scheduler/web.yaml').replace('default-scheduler', 'my-scheduler'));
  await expectWebOn('Pods go to the cheapest node without a taint', 'cheap');
  await expectField('other Pods are left alone', 'pods -l app!=web', 'spec.nodeName', '');
  kubectl('cordon cheap dear');
  replaceWebPods();
  await expectLog('Pods wait while all nodes are closed', /no node for web/);
  kubectl('uncordon dear');
  await expectWebOn('they go to the node that opens', 'dear');
}

async function checkReconnection() {
  await cluster.restartApiServer();
  kubectl('patch site shop --type=merge -p {"spec":{"size":3}}');
  await expectField('the controller reconnects', 'deploy blog shop', 'spec.replicas', '2 3');
  apply('03-scheduler/big.yaml');
  await eventually(
    'the scheduler reconnects, and may bind a Pod that does not fit',
    () => field('pod big', '.spec.nodeName') === 'dear',
  );
}

await cluster.start();
console.log(`Node ${process.version}\n${kubectl('version')}`);
// The garbage collector looks for new kinds only every 30 seconds, so the CRD comes first.
apply('02-controller/site-crd.yaml');
await eventually('Sites are served', () => kubectl('get sites') === '');
cluster.startControllerManager();
await checkController();
await checkScheduler();
await checkReconnection();
process.exit(0);
