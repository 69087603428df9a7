/**
 * Tests, on a simulated cluster, what goals can see besides API objects, and question-only steps.
 */
import { describe, expect, it } from 'vitest';
import { Learner } from '../../src/lesson/check/learner.ts';
import { replayRecording } from '../../src/lesson/check/recording.ts';
import { readLessonFile } from '../../src/lesson/read/lesson-file.ts';
import { Problems } from '../../src/lesson/read/problems.ts';
import { mainTerminal } from '../../src/world/index.ts';

function lessonOf(steps, setup = {}) {
  const problems = new Problems();
  const world = { name: 'three-nodes', seed: 1 };
  const file = { format: 1, id: 'x', minutes: 1, world, setup, steps, solutions: {}, rejects: {} };
  const { lesson } = readLessonFile('lesson.yaml', JSON.stringify(file), () => '', problems);
  expect(problems.found).toEqual([]);
  return lesson;
}

/**
 * Starts a step with these goals, plus one that is never met. `after` returns the goals that are
 * met.
 */
function begin(conditions, setup = {}) {
  const goals = Object.entries({ ...conditions, open: 'false' }).map(([id, condition]) =>
    typeof condition === 'string' ? { id, cel: condition } : { id, ...condition },
  );
  const lesson = lessonOf([{ id: 'step', goals }], setup);
  const learner = new Learner(lesson);
  expect(learner.setUp()).toBe(true);
  learner.begin('step');
  const after = (...actions) => {
    learner.act(actions.map((each) => (typeof each === 'string' ? { command: each } : each)));
    return learner.view.goals.filter(({ isMet }) => isMet).map(({ id }) => id);
  };
  return { lesson, learner, after };
}

const shop = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'shop', labels: { app: 'shop' } },
  spec: {
    containers: [
      {
        name: 'nginx',
        image: 'nginx:1.27',
        envFrom: [{ configMapRef: { name: 'shop' } }],
        volumeMounts: [{ name: 'settings', mountPath: '/etc/shop' }],
      },
    ],
    volumes: [{ name: 'settings', configMap: { name: 'shop' } }],
  },
});

describe('hints', () => {
  it('see each command once, whether it is typed behind ssh or in an ssh session', () => {
    const goals = [{ id: 'open', cel: '!machines["worker-1"].isOn' }];
    const restarts = 'size(typed.filter(t, t.contains("systemctl restart kubelet")))';
    const hints = [
      { id: 'once', when: `${restarts} == 1` },
      { id: 'twice', when: `${restarts} == 2` },
    ];
    const learner = new Learner(lessonOf([{ id: 'step', goals, hints }]));
    expect(learner.setUp()).toBe(true);
    learner.begin('step');
    learner.act([{ command: 'ssh worker-1 systemctl restart kubelet' }, { waitMs: 3_000 }]);
    expect(learner.view.advice).toEqual(['once']);
    for (const text of ['ssh worker-1', 'systemctl restart kubelet'])
      learner.enter({ type: 'line', terminal: mainTerminal, text }, 4_000);
    expect(learner.view.advice).toContain('twice');
  });
});

describe('goals', () => {
  it('see files on the laptop and on other machines, from the start', () => {
    const { after } = begin(
      {
        shipped: 'machines["control-plane"].files["/etc/kubernetes/manifests/etcd.yaml"] != ""',
        starter: { always: 'machines["worker-2"].files["/opt/notes"] == "hello"' },
        answer: 'machines["worker-1"].files["/opt/7"].trim() == "web"',
        absent: '!("blog.yaml" in files)',
        manifest: 'fromYaml(files["blog.yaml"]).exists(d, d.spec.replicas == 2)',
        changed: '"blog.yaml" in files && !("blog.yaml" in start.files)',
      },
      {
        files: [{ path: '/opt/notes', text: 'hello', on: 'worker-2' }],
        until: '"/opt/notes" in machines["worker-2"].files',
      },
    );
    expect(after()).toEqual(['shipped', 'starter', 'absent']);
    expect(after("ssh worker-2 'echo web > /opt/7'")).not.toContain('answer');
    expect(after("ssh worker-1 'mkdir -p /opt; echo web > /opt/7'")).toContain('answer');
    expect(after({ write: 'blog.yaml', text: 'spec: [' })).not.toContain('manifest');
    expect(after({ write: 'blog.yaml', text: 'kind: A\n---\nspec: {replicas: 2}' })).toEqual([
      'shipped',
      'starter',
      'answer',
      'manifest',
      'changed',
    ]);
    expect(after('rm blog.yaml', 'ssh worker-2 rm /opt/notes')).toEqual([
      'shipped',
      'answer',
      'absent',
    ]);
  });

  it("see a container's environment and files, and leave the history unchanged", () => {
    const actions = [
      'kubectl create configmap shop --from-literal=greeting=hello',
      { write: 'shop.json', text: shop },
      'kubectl apply -f shop.json',
      { waitMs: 15_000 },
    ];
    const change = [
      `kubectl patch cm shop -p '{"data":{"greeting":"bonjour"}}'`,
      { waitMs: 100_000 },
    ];
    const write = [
      'kubectl exec shop -- sh -c "echo x > /tmp/own"',
      'ssh worker-1 curl 10.96.0.10:9153/metrics',
    ];
    const { lesson, learner, after } = begin({
      variable: 'containers.exists(c, c.labels.app == "shop" && c.env.greeting == "hello")',
      file: 'containers.exists(c, c.pod == "shop" && c.files["/etc/shop/greeting"] == "bonjour")',
      own: 'containers.exists(c, "/tmp/own" in c.files)',
      'uses-all-watchers': 'requests.exists(r, r.status == 599)',
      unused: { history: { used: ['kubectl top'] } },
    });
    expect(after(...actions)).toEqual(['variable']);
    expect(after(...change)).toEqual(['variable', 'file']);
    expect(after(...write)).toEqual(['variable', 'file', 'own']);
    const seen = learner.checkpoint('before deletion');
    expect(after('kubectl delete pod shop')).toEqual([]);
    expect(replayRecording(learner.recording, lesson).get('before deletion')?.missed).toEqual(
      seen.missed,
    );

    const unwatched = begin({});
    unwatched.after(...actions, ...change, ...write, 'kubectl delete pod shop');
    expect(unwatched.learner.world.watched).toBeUndefined();
    expect(unwatched.learner.world.hash).toBe(learner.world.hash);
  });

  it("see files in a VOLUME of the image, as does the setup's condition", () => {
    const saved = 'containers.exists(c, "/data/dump.rdb" in c.files)';
    const run = [
      'kubectl run db --image=redis:7',
      { wait: '10s' },
      'kubectl exec db -- redis-cli save',
    ];
    const { after } = begin({ saved }, { run, until: saved });
    expect(after()).toEqual(['saved']);
    expect(after('kubectl exec db -- rm /data/dump.rdb')).toEqual([]);
  });

  it('see permissions as kubectl auth can-i does', () => {
    const robot = 'system:serviceaccount:default:robot';
    const questions = {
      pods: ['jane', 'list', 'pods', 'default'],
      elsewhere: ['jane', 'list', 'pods', 'kube-system'],
      verb: ['jane', 'delete', 'pods', 'default'],
      group: [robot, 'get', 'deployments', 'kube-public'],
      secrets: [robot, 'get', 'secrets', 'default'],
    };
    const { learner, after } = begin({
      ...Object.fromEntries(
        Object.entries(questions).map(([id, args]) => [
          id,
          `can(${JSON.stringify(args).slice(1, -1)})`,
        ]),
      ),
    });
    expect(after()).toEqual([]);
    const met = after(
      'kubectl create role reader --verb=list --resource=pods',
      'kubectl create rolebinding jane --role=reader --user=jane',
      'kubectl create clusterrolebinding all --clusterrole=view --group=system:serviceaccounts',
    );
    expect(met).toEqual(['pods', 'group']);
    for (const [id, [user, verb, resource, namespace]] of Object.entries(questions)) {
      after(`kubectl auth can-i ${verb} ${resource} -n ${namespace} --as ${user}`);
      expect(learner.printed.trim()).toBe(met.includes(id) ? 'yes' : 'no');
    }
    expect(after('kubectl delete role reader')).toEqual(['group']);
  });

  it('see custom resources, base64 data and commands run through ssh', () => {
    const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: sites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Site, plural: sites}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}`;
    const site = '{apiVersion: example.com/v1, kind: Site, metadata: {name: a}, spec: {size: 2}}';
    const { after } = begin({
      asserted: { assert: { apiVersion: 'example.com/v1', kind: 'Site', spec: { size: 2 } } },
      listed: 'custom["Site"].exists(s, s.spec.size == 2)',
      decoded:
        'secrets.exists(s, fromBase64(s.data.key) == "密码" && s.data.key == toBase64("密码"))',
      used: { history: { used: ['kubectl create secret'] } },
      clean: { history: { notUsed: ['kubectl delete secrets'] } },
    });
    const remote = 'ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf';
    expect(after(`${remote} create secret generic`)).toEqual(['clean']);
    expect(after(`${remote} create secret generic db --from-literal=key=密码`)).toEqual([
      'decoded',
      'used',
      'clean',
    ]);
    expect(after(`${remote} delete secret db`)).toEqual(['used']);
    const text = `${crd}\n`;
    expect(
      after(
        { write: 'crd.yaml', text },
        'kubectl apply -f crd.yaml',
        `echo '---\n${site}' | kubectl apply -f -`,
      ),
    ).toEqual(['asserted', 'listed', 'used']);
  });

  it('see the sender, Service, Ingress and answer of HTTP requests', () => {
    const through = { to: 'ingress/api', namespace: 'shop', success: '100%' };
    const { after } = begin(
      {
        browser:
          'requests.exists(r, r.isBrowser && r.from == "laptop" && r.service == "api" && r.namespace == "shop" && r.pod == "api" && r.status == 200 && r.body.contains("nginx"))',
        missing: 'requests.exists(r, r.from == "client" && r.path == "/no" && r.status == 404)',
        refused: 'requests.exists(r, r.isBrowser && r.service == "empty" && r.status == 0)',
        'from-pod': { traffic: { to: 'svc/api.shop', from: 'run=client', success: '>0' } },
        'other-body': { traffic: { to: 'svc/api.shop', body: 'purple', success: '>0' } },
        ingress: { traffic: { ...through, from: 'machine/laptop', body: 'nginx' } },
        https: { traffic: { ...through, least: 2 } },
        exact: 'requests.exists(r, r.ingress == "home")',
      },
      {
        run: [
          'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.2/deploy/static/provider/baremetal/deploy.yaml',
          `kubectl -n ingress-nginx patch svc ingress-nginx-controller -p '{"spec":{"ports":[{"port":80,"nodePort":30081},{"port":443,"nodePort":30443}]}}'`,
          'kubectl create ns shop',
          'kubectl run client --image=nginx:1.27',
          'kubectl -n shop run api --image=nginx:1.27 -l app=api',
          'kubectl -n shop create service nodeport api --tcp=80 --node-port=30080',
          'kubectl create service nodeport empty --tcp=80 --node-port=30082',
        ],
        until:
          'allDeployments.exists(d, d.metadata.name == "ingress-nginx-controller" && d.status.readyReplicas == 1)',
      },
    );
    const settle = { waitMs: 10_000 };
    expect(after(settle, 'curl worker-1:30080')).toEqual([]);
    expect(after({ visit: 'http://worker-1:30080' })).toEqual(['browser']);
    expect(
      after('kubectl exec client -- curl api.shop/no', { visit: 'http://worker-1:30082' }),
    ).toEqual(['browser', 'missing', 'refused']);
    expect(after('kubectl exec client -- curl api.shop')).toContain('from-pod');
    const curl = 'curl -H "Host: shop.test"';
    const create = 'kubectl -n shop create ingress api --class=nginx --rule="shop.test/*=api:80"';
    expect(after(create, settle, 'curl worker-1:30081')).not.toContain('ingress');
    expect(after(`${curl} worker-1:30081`).slice(3)).toEqual(['from-pod', 'ingress']);
    expect(after(`${curl} -k https://worker-1:30443`).slice(3)).toEqual([
      'from-pod',
      'ingress',
      'https',
    ]);
    const exact = 'kubectl -n shop create ingress home --class=nginx --rule="home.test/=api:80"';
    expect(after(exact, settle, 'curl -H "Host: home.test" worker-1:30081')).toContain('exact');
  });

  it('see a dropped request once, as soon as its client gives up', () => {
    const { after } = begin(
      {
        dropped: 'size(requests) == 1 && requests[0].service == "web" && requests[0].status == 0',
        counted: { traffic: { to: 'svc/web', success: '<1' } },
      },
      {
        run: [
          'kubectl create service nodeport web --tcp=80 --node-port=30080',
          `kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`,
          'kubectl run web --image=nginx:1.27 -l app=web',
        ],
        until: 'po["web"].status.phase == "Running"',
      },
    );
    expect(after({ waitMs: 3_000 }, 'curl -m 1 control-plane:30080')).toEqual(['dropped']);
    expect(after({ waitMs: 12_000 })).toEqual(['dropped', 'counted']);
  });
});

it('a question-only step is solved when every question is answered correctly', () => {
  const question = (id) => ({ id, options: ['yes', 'no'], answer: 'yes' });
  const learner = new Learner(lessonOf([{ id: 'ask', questions: [question('a'), question('b')] }]));
  learner.begin('ask');
  const answer = (quiz, choice) => {
    learner.do({ quiz, choice: [choice] });
    return [learner.isSolved, ...learner.view.questions.map(({ isRight }) => isRight)];
  };
  expect(answer('a', 'yes')).toEqual([false, true, undefined]);
  expect(answer('b', 'no')).toEqual([false, true, false]);
  expect(answer('a', 'no')).toEqual([false, true, false]);
  expect(answer('b', 'yes')).toEqual([true, true, true]);
});
