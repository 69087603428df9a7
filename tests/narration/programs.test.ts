/** Users' programs and webhooks as the actors in every view, and in the diagnosis. */
import { beforeAll, expect, it, vi } from 'vitest';
import { messages as english } from '../../src/app/locales/en/narration.ts';
import { plain } from '../../src/app/locales/phrases.ts';
import { messages as chinese } from '../../src/app/locales/zh/narration.ts';
import { activeComponentCheck } from '../../src/scene/active-component.ts';
import { Player } from '../../src/session/player.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import { readApiRequests } from '../../src/views/diagrams/api-request.ts';
import { observedWorld, observerFor } from '../../src/views/observe-world.ts';
import { causesOf } from '../../src/views/queries/inspect/causes.ts';
import type { Flight } from '../../src/views/views.ts';
import { defaultEpoch as epoch } from '../../src/world/definition.ts';

vi.setConfig({ testTimeout: 60_000 });

const observer = observerFor('three-nodes');
const flights: (Flight | undefined)[] = [];
const player = new Player({
  world: 'three-nodes',
  seed: 1,
  epoch,
  sink(entry) {
    observer.take(entry);
    if (entry.record.type === 'flight') flights.push(observer.messages.flightOf(entry));
  },
});
const world = observedWorld(player.world, observer);
const account = '/var/run/secrets/kubernetes.io/serviceaccount';

function run(...lines: string[]): void {
  for (const line of lines) player.command('console', line, 120_000);
}
const write = (file: string, text: string): void =>
  run(`echo '${text.replaceAll(/\s+/g, ' ')}' > ${file}`);
function apply(manifest: string): void {
  write('object.yaml', `{apiVersion: ${manifest}}`);
  run('(echo ---; cat object.yaml) | kubectl apply -f -');
}
const story = (sentences = english): string =>
  observer.narrator.all
    .map((activity) => sentences[activity.did](activity))
    .map(({ what, why }) => `${plain(what)}${why ? `: ${plain(why)}` : ''}.`)
    .join('\n');
const why = (kind: string, name: string) =>
  causesOf(observer, observer.find(kind, `default/${name}`)!);
const causes = async () => (await diagnose(world)).map(({ cause }) => cause);

/** Runs the file NAME.js in the Deployment NAME. */
function deploy(name: string, ...files: string[]): void {
  run(`kubectl create configmap ${name} --from-file=${[`${name}.js`, ...files].join()}`);
  apply(`apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {nodeName: worker-1, terminationGracePeriodSeconds: 1,
      volumes: [{name: code, configMap: {name: ${name}}}],
      containers: [{name: main, image: "node:22-alpine", command: [node, /app/${name}.js],
        env: [{name: NODE_EXTRA_CA_CERTS, value: ${account}/ca.crt}], volumeMounts: [{name: code, mountPath: /app}]}]}}}`);
  player.advance(20_000);
}

beforeAll(() =>
  run(
    'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default',
  ),
);

it('names a script in a Pod, and not its ServiceAccount', () => {
  run(
    `kubectl run tool --image=curlimages/curl --restart=Never --command -- sh -c 'curl -k -H "Authorization: Bearer $(cat ${account}/token)" -H "Content-Type: application/yaml" -d "metadata: {name: made}" https://kubernetes/api/v1/namespaces'`,
  );
  player.advance(10_000);
  expect(story()).toContain('curl in the Pod tool created the Namespace made.');
  expect(observer.update(player.world.now, true).ticks.map(({ what }) => what)).toContain(
    'Namespace made (tool/curl)',
  );
  const { uid } = observer.find('Pod', 'default/tool')!.metadata;
  expect(flights.find((one) => one?.from.pod === uid && one.kind === 'write')).toMatchObject({
    to: { component: 'kube-apiserver' },
  });
  expect(flights.find((one) => one?.to.pod === uid && one.what === '201')?.kind).toBe('answer');
});

it('names a scheduler whatever its User-Agent, with the watch event before its write', async () => {
  write(
    'picker.js',
    `const pods = "https://kubernetes.default.svc/api/v1/namespaces/default/pods";
    const headers = { authorization: "Bearer " + require("fs").readFileSync("${account}/token"),
      "content-type": "application/json", "user-agent": "kubectl/v1" };
    fetch(pods + "?watch=1&labelSelector=run=a", { headers }).then(async ({ body }) => {
      for await (const chunk of body) if (Buffer.from(chunk).includes("ADDED"))
        await fetch(pods + "/a/binding", { method: "POST", headers,
          body: JSON.stringify({ metadata: { name: "a" }, target: { name: "worker-2" } }) });
    });`,
  );
  deploy('picker');
  for (const name of ['a', 'b'])
    run(`kubectl run ${name} --image=nginx --overrides='{"spec":{"schedulerName":"mine"}}'`);
  player.advance(12_000);
  expect(story()).toContain(
    'picker.js in the Deployment picker assigned the Pod a to worker-2: just before, its watch reported ADDED for the Pod a.',
  );
  expect(story(chinese)).toMatch(/Deployment picker 中的 picker.js .*worker-2.*ADDED/);
  const { pod = '' } = why('Pod', 'a').find(({ program }) => program)!.program!;
  expect(flights.find((one) => one?.to.pod === pod && one.kind === 'watch')?.what).toBe(
    'ADDED Pod a',
  );
  const placed = observer.narrator.all.findLast(({ program }) => program)!;
  const isActing = activeComponentCheck(placed, placed.at);
  expect([pod, 'kube-scheduler'].filter((name) => isActing('worker-1', name))).toEqual([pod]);
  const requests = readApiRequests(undefined, world);
  expect(requests.map(({ program }) => program)).toContain('picker/picker.js');
  expect(await causes()).toMatchObject([{ is: 'schedulerHasNotBound', name: 'mine' }]);
  run('kubectl delete pod b');
});

it('names a program on the laptop behind kubectl proxy', () => {
  write(
    'local.js',
    `fetch("http://127.0.0.1:8001/api/v1/namespaces/default/configmaps", { method: "POST",
    headers: { "content-type": "application/json" }, body: JSON.stringify({ metadata: { name: "local" } }) })`,
  );
  run(
    'kubectl proxy &',
    'sleep 1; node local.js',
    'curl -X DELETE localhost:8001/api/v1/namespaces/default/configmaps/local',
  );
  expect(story()).toContain('local.js on laptop created the ConfigMap local.');
  expect(story()).toContain('You deleted the ConfigMap local.');
});

it('picks the watch event by name when several have arrived, and otherwise names none', () => {
  write(
    'copy.js',
    `const api = "http://127.0.0.1:8001/api/v1/namespaces";
    fetch(api + "?watch=1&timeoutSeconds=1").then((watch) => watch.text()).then(() =>
      ["default-copy", "other"].map((name) => fetch(api + "/default/configmaps", { method: "POST",
        headers: { "content-type": "application/json" }, body: JSON.stringify({ metadata: { name } }) })))`,
  );
  run('node copy.js');
  expect(story()).toContain(
    'default-copy: just before, its watch reported ADDED for the Namespace default.',
  );
  expect(story()).toContain('copy.js on laptop created the ConfigMap other.');
});

it.each([
  ['throws', 'null.x', 'TypeError'],
  ['typo', 'let = = 1', 'SyntaxError'],
])('finds the file and line in the log of %s.js', async (name, code, type) => {
  run(`printf 'console.log(1);\\n${code};\\n' > ${name}.js`);
  deploy(name);
  const found = await causes();
  run(`kubectl delete deployment ${name}`);
  expect(found).toMatchObject([
    {
      is: 'programThrows',
      file: `/app/${name}.js`,
      line: '2',
      error: expect.stringContaining(type),
    },
  ]);
});

it('sends the user to the custom resource that owns a broken Pod', async () => {
  apply(`apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: sites.a.test},
    spec: {group: a.test, scope: Namespaced, names: {kind: Site, plural: sites},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`);
  player.advance(1_000);
  apply('a.test/v1, kind: Site, metadata: {name: blog}');
  const { uid } = observer.find('Site', 'default/blog')!.metadata;
  apply(`v1, kind: Pod, spec: {containers: [{name: web, image: nginx, command: [missing]}]}, metadata: {name: owned,
    ownerReferences: [{apiVersion: a.test/v1, kind: Site, name: blog, uid: ${uid}, controller: true}]}`);
  player.advance(20_000);
  expect(await causes()).toMatchObject([{ ownerKind: 'Site', owner: 'blog' }]);
  run('kubectl delete pod owned');
});

it('names a webhook that changes a Pod, refuses one, and is down', async () => {
  run(
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=hook -addext subjectAltName=DNS:hook.default.svc',
  );
  write(
    'hook.js',
    `const read = require("fs").readFileSync;
    require("https").createServer({ key: read("/app/key"), cert: read("/app/cert") }, async (req, res) => {
      let text = ""; for await (const chunk of req) text += chunk;
      const { request: { uid, object }, ...review } = JSON.parse(text);
      const patch = Buffer.from(JSON.stringify([{ op: "add", path: "/metadata/labels/seen", value: "yes" }])).toString("base64");
      const response = object.metadata.labels.run ? { uid, allowed: true, patchType: "JSONPatch", patch }
        : { uid, allowed: false, status: { message: "no label" } };
      res.setHeader("content-type", "application/json");
      res.end(JSON.stringify({ ...review, response }));
    }).listen(443);`,
  );
  deploy('hook', 'key', 'cert');
  run('kubectl expose deployment hook --port=443');
  apply(`admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: hook},
    webhooks: [{name: hook.a.test, sideEffects: None, admissionReviewVersions: [v1],
      clientConfig: {service: {namespace: default, name: hook}, caBundle: '$(base64 -w0 cert)'},
      rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]`);
  run('sleep 2; kubectl run c --image=nginx');
  expect(story()).toContain('The webhook hook.a.test changed the Pod c.');
  expect(why('Pod', 'c').at(-1)).toMatchObject({
    by: 'kubernetes-admin',
    webhooks: ['hook.a.test'],
  });
  const requests = readApiRequests(undefined, world);
  expect(requests[0]?.admission?.changes).toContainEqual({
    plugin: 'MutatingAdmissionWebhook (hook.a.test)',
    paths: ['metadata.labels.seen'],
  });
  run('kubectl create deployment web --image=nginx; sleep 2');
  expect(story()).toMatch(/The webhook hook.a.test refused a request for the Pod web-.*: no label/);
  expect(await causes()).toMatchObject([{ is: 'webhookRefuses', message: 'no label' }]);
  run('kubectl scale deployment hook --replicas=0; sleep 25');
  expect(story()).toMatch(/call to the webhook hook.a.test failed .* is Fail/);
  expect(await causes()).toContainEqual({
    is: 'webhookIsDown',
    webhook: 'hook.a.test',
    service: 'hook',
  });
});
