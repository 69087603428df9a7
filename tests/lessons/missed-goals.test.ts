/** The sentences that a learner reads about a missed goal. */
import { beforeAll, describe, expect, it } from 'vitest';
import { describeMiss } from '../../src/app/learning/practice/describe-miss.ts';
import { describeMessage } from '../../src/app/locales/describe-message.ts';
import { messages as texts } from '../../src/app/locales/en/help-texts.ts';
import { messages as review } from '../../src/app/locales/en/exam-goals.ts';
import { messages } from '../../src/app/locales/en/lesson.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { playAlone } from '../../src/lesson/check/play-attempts.ts';
import { plainText } from '../../src/lesson/plain-text.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { goalMessage } from '../../src/views/help/goal-messages.ts';

function explanationsOf(learner, words, disclosure, isAsked) {
  const findings = learner.evaluator.progress.explainGoals(() => ['web.yml', 'my-files/old.txt']);
  return learner.view.goals.map((goal) => {
    const request = { text: { ...words, numbers: messages.numbers }, revealed: [] };
    const message = goalMessage(
      { ...goal, finding: findings[goal.id] },
      { request, disclosure },
      isAsked,
    );
    const [{ text }] = describeMessage(message, texts, words);
    return { found: plainText(text).replace(/^The goal “.*?” [^.]*\. ?/, '') };
  });
}

describe('the rejects of built-in lessons', () => {
  const read = readerOf('lessons');
  it.each([
    [
      'namespaces',
      'created-in-default',
      true,
      'Deployment web exists, but in the namespace default, not in test.',
    ],
    [
      'rbac',
      'bound-a-user',
      true,
      'RoleBinding reporter names the User reporter, not the ServiceAccount reporter.',
    ],
    [
      'rbac',
      'wrong-namespace',
      true,
      'RoleBinding monitor exists, but in the namespace default, not in shop.',
    ],
    [
      'your-first-service',
      'node-port-taken',
      true,
      'Service blog in blog-service.yaml, ports.nodePort: wanted 30081, found 30080.',
    ],
    [
      'your-first-pod',
      'only-the-image',
      false,
      'Pod orders in orders.yaml, env.MYSQL_ROOT_PASSWORD: wanted practice, found nothing.',
    ],
  ])(
    '%s, %s (shown at once in a last task: %s)',
    (id, name, isSlip, sentence) => {
      const source = readLesson(read, id).value;
      const { step, run } = source.proofs.rejects[name];
      const learner = new Learner(source.lesson);
      learner.setUp();
      playAlone(source, { step, actions: run, clicks: [], isExpected: () => true }, learner);
      const found = (disclosure) =>
        explanationsOf(learner, source.words.en.steps[step], disclosure).map((each) => each.found);
      expect(found('all')).toContain(sentence);
      expect(found('slips').includes(sentence)).toBe(isSlip);
      expect(found('none').join('')).toBe('');
    },
    60_000,
  );
});

it("names an Ingress's wrong port only as long as it is wrong", () => {
  const source = readLesson(readerOf('lessons'), 'ingress').value;
  const step = 'class-and-path';
  const route = (port) => ({
    command: `kubectl create ingress shop --class=nginx --rule='shop.example.com/api*=api:${port}' --dry-run=client -o yaml | kubectl apply -f -`,
  });
  const actions = [
    route(8080),
    { waitMs: 4_000 },
    { command: 'curl shop.example.com:{http}/api/orders' },
  ];
  const learner = new Learner(source.lesson);
  learner.setUp();
  playAlone(source, { step, actions, clicks: [], isExpected: () => true }, learner);
  const found = () => explanationsOf(learner, source.words.en.steps[step], 'settings')[1].found;
  const response = 'The last request to shop.example.com/api/orders got HTTP 503.';
  expect(found()).toBe(`Ingress shop, port: wanted 80, found 8080. ${response}`);
  learner.act([route(80)]);
  expect(found()).toBe(response);
}, 60_000);

describe('a lesson without texts for its goals', () => {
  const wrongAnswer = 'answer.txt: the content is not what the goal needs.';
  const web = { kind: 'Deployment', metadata: { name: 'web' } };
  const cases = [
    [{ assert: { ...web, spec: { replicas: 3 } } }, 'Deployment web, replicas: wanted 3, found 1.'],
    [
      { assert: { ...web, status: { readyReplicas: 1 } } },
      'Deployment web has 0 ready Pods at the moment. The goal needs 1.',
    ],
    [{ answer: { type: 'text', cel: 'answer == "42"' } }, ''],
    [{ error: web }, 'Deployment web still exists.'],
    [{ cel: 'false' }, ''],
    [{ cel: 'deploy["web"].status.conditions.all(c, c.status == "Unknown")' }, ''],
    [
      { cel: 'can("system:serviceaccount:shop:dev", "get", "pods", "shop")' },
      'ServiceAccount dev exists, but in the namespace default, not in shop.',
    ],
    [{ cel: 'isReady(po["web"])' }, 'web is a Deployment, not a Pod.'],
    [
      { cel: '"settings" in cm' },
      'There is no ConfigMap settings, but there is one named setings.',
    ],
    [
      { cel: 'envOf(deploy["web"])["MODE"] == "a"' },
      'Deployment web, env: MODE is missing; found mode.',
    ],
    [
      { cel: 'deploy["web"].?spec.?replicas.orValue(0) > 1' },
      'Deployment web, replicas: wanted more than 1, found 1.',
    ],
    [
      { cel: 'size(fromYaml(files["web.yaml"])) > 0' },
      'There is no web.yaml, but there is one named web.yml.',
    ],
    [{ cel: 'files["answer.txt"].trim() == "42"' }, wrongAnswer],
    [{ cel: 'int(files["answer.txt"].trim()) + 1 == size(nodes)' }, wrongAnswer],
    [{ cel: 'nodes[0].metadata.name in lines(files["answer.txt"])' }, wrongAnswer],
    [{ cel: 'nodes.exists(n, n.status.nodeInfo.osImage == files["answer.txt"])' }, wrongAnswer],
    [
      { cel: 'fromBase64(secrets.byName("db").data["key"]) == "other"' },
      'Secret db, data.key: the content is not what the goal needs.',
    ],
    [
      { cel: 'envOf(deploy["web"])["KEY"] == "other"' },
      'Deployment web, env.KEY: the content is not what the goal needs.',
    ],
    [
      { never: 'deploy["web"].spec.replicas < 2' },
      'At that time: Deployment web, replicas: wanted at least 2, found 1.',
    ],
    [{ history: { used: ['kubectl logs'], notUsed: [] } }, 'kubectl logs wbe failed.'],
    [
      { cel: 'svc["kubernetes"].spec.ports[0].port == 8443' },
      'Service kubernetes, ports.port: wanted 8443, found 443.',
    ],
    [{ cel: '"old.txt" in files' }, 'There is no file old.txt.'],
    [
      { cel: 'allDeployments.filter(d, d.metadata.namespace == "team")[0].metadata.name == "web"' },
      'Deployment web exists, but in the namespace default, not in team.',
    ],
    [
      {
        cel: 'allPods.exists(p, p.status.containerStatuses.exists(c, c.name == "uploads" && c.ready))',
      },
      '',
    ],
    [
      { cel: 'size(runningContainersOf(deploy["web"])) > 0' },
      'Deployment web has no running container at the moment.',
    ],
    [
      { cel: 'deploy["web"].status.replicas == 1' },
      'The rollout of Deployment web has not finished.',
    ],
    [
      { cel: 'ns["default"].metadata.labels["a.io/b"] == "c"' },
      'The label a.io/b is on the Service kubernetes, but not on the Namespace default.',
    ],
    [{ cel: 'machines["laptop"].kubeadm.outcome == "done"' }, ''],
    [{ cel: '"swarm-agent" in machines["laptop"].daemons' }, ''],
    [
      { cel: 'envOf(deploy["web"])["mode"].matches("^(b|c)$")' },
      'Deployment web, env.mode: found a, which does not meet the goal.',
    ],
    [
      { cel: 'deploy["web"].spec.replicas == 4 || deploy["web"].spec.replicas == 6' },
      'Deployment web, replicas: found 1, which does not meet the goal.',
    ],
    [
      {
        cel: 'podsOf(deploy["web"]).filter(p, files["answer.txt"].contains(p.metadata.name)).size() >= 1',
      },
      wrongAnswer,
    ],
    [{ cel: '"/etc/systemd/system/a.wants/b" in machines["laptop"].files' }, ''],
    [{ cel: 'pods[0].status.containerStatuses.exists(c, c.name == "ngnix" && c.ready)' }, ''],
    ...[
      ['kubernetes', 'You named the Service kubernetes. That is not the answer.'],
      ['system:basic-user', 'system:basic-user is not the answer.'],
      ['v1', 'v1 is only a part of the answer.'],
      ['app', 'app is not the answer.'],
      ['Apps/V1', 'Check the upper and lower case of Apps/V1.'],
      ['"apps/v1"', '"apps/v1" has more than the answer. Enter only the value itself.'],
      ['setings', 'You named the ConfigMap setings. That is not the answer.'],
      [
        '10.96.0.1',
        '10.96.0.1 is the IP address of the Service kubernetes. That is not the answer.',
      ],
      ['v1.12.0', 'v1.12.0 is the version of the image coredns. That is not the answer.'],
      ['hunter22', 'hunter22 is the value of key in the Secret db. That is not the answer.'],
    ].map(([typed, sentence]) => [
      { answer: { type: 'text', cel: 'answer.matches("^(apiVersion: )?apps/v1$")' } },
      sentence,
      typed,
    ]),
    [
      { answer: { type: 'text', cel: 'answer in ["default/" + pods[0].metadata.name]' } },
      'default/web is only a part of the answer.',
      'default/web',
    ],
  ];
  const goals = cases.map(([goal], i) => ({ id: `${i}`, ...goal }));
  let learner;
  const explain = (disclosure, task = '', fails = {}, isAsked = false) =>
    explanationsOf(learner, { task: [{ text: [task] }], goals: {}, fails }, disclosure, isAsked);

  beforeAll(() => {
    const steps = [{ id: 'step', goals, hints: [] }];
    learner = new Learner({
      id: 'x',
      world: { name: 'nodes-1', seed: 1 },
      setup: { apply: [] },
      names: {},
      steps,
    });
    learner.begin('step');
    const commands = [
      'kubectl create deployment web --image=ngnix',
      'kubectl create serviceaccount dev',
      'kubectl create configmap setings',
      'kubectl create secret generic db --from-literal=key=hunter22',
      'kubectl set env deployment/web mode=a KEY=hunter22',
      'kubectl label service kubernetes a.io/b=c',
      'echo 7 > answer.txt; kubectl logs wbe; true',
    ];
    learner.act(commands.map((command) => ({ command })));
    learner.act(cases.flatMap(([, , answer], i) => (answer ? { tell: `${i}`, answer } : [])));
    learner.wait(2_000);
  });

  it('says what each goal found, without answers and the values of Secrets', () => {
    expect(explain('all').map(({ found }) => found)).toEqual(cases.map(([, sentence]) => sentence));
  });

  it('names a wanted value in a last task only if the task states it', () => {
    expect(explain('slips', 'Run three replicas.')[0].found).toContain('wanted 3');
    expect(explain('slips', 'Run one for every 30 users.')[0].found).toBe('');
  });

  it('keeps back a number that a guided step leaves to the learner', () => {
    const port = cases.findIndex(([, sentence]) => sentence.includes('8443'));
    expect(explain('guided')[port].found).toBe('');
    expect(explain('guided', 'Use port 8443.')[port].found).toContain('wanted 8443');
    expect(explain('guided')[0].found).toContain('wanted 3');
  });

  const indexOf = (part) => goals.findIndex(({ cel }) => cel?.includes(part));

  it('names the alternative that the task asks for', () => {
    expect(explain('all', 'Run 4 replicas.')[indexOf('== 4 ||')].found).toContain('wanted 4');
  });

  it('leaves out the status while a prediction is open', () => {
    expect(explain('slips', 'Create web.')[1].found).toContain('0 ready');
    expect(explain('settings', 'Create web.')[1].found).toBe('');
  });

  it("adds the author's text only on request, with the values that it quotes", () => {
    const fails = { 1: [{ strong: '{actual}' }, ' of {want}.'] };
    expect(explain('all', '', fails)[1].found).toBe(cases[1][1]);
    expect(explain('none', '', fails, true)[1].found).toBe(`${cases[1][1]} 0 of 1.`);
  });
});

it.each([
  [{ is: 'missing' }, 'There is no Deployment web.'],
  [
    { is: 'different', field: 'status.readyReplicas', want: '3' },
    'Deployment web · status.readyReplicas|3|0',
  ],
  [{ is: 'untrue', actual: '1', want: '> 2' }, '> 2|1'],
])('the review shows the stored reason %j', (reason, rows) => {
  const why = { kind: 'Deployment', name: 'web', actual: '–', want: '–', ...reason };
  const miss = describeMiss({ test: { state: {} } }, { why }, review);
  expect(
    Object.values(miss)
      .map(({ spans }) => plainText(spans))
      .join('|'),
  ).toBe(rows);
});
