/** Help for a correction that an earlier attempt blocks, and the comparison with a solution. */
import { expect, test } from 'vitest';
import { playPair } from '../../src/cli/lesson/messages/check-pairs.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { after, learnerAt, read } from './helped-learners.ts';

const textOf = (path) => String(read(path));
const apply = (write, text) => [{ write, text }, `kubectl apply -f ${write}`];

test('an Ingress that holds a host is named, and an error is not explained by another problem', async () => {
  const learner = learnerAt('ingress', 5);
  const blog = textOf('ingress/solutions/blog.yaml').replace('8080', '80');
  await after(learner, ...apply('blog.yaml', blog.replace('namespace: blog', '')));
  expect(await after(learner, ...apply('blog.yaml', blog))).toMatch(
    /^in-the-way: The Ingress blog in the namespace default .*\[run kubectl delete ingress blog\]/,
  );
  const secret = 'kubectl create secret tls blog-tls -n blog --cert=blog.crt --key=blog.key';
  const problem = 'Requests that do not reach the right Service';
  expect(
    await after(learner, 'kubectl delete ingress blog', secret, 'kubectl apply -f blog.yaml'),
  ).toContain(`goal: ${problem}`);
  expect(await after(learner, 'curl --cacert shop.crt https://blog.example.com:{https}')).toContain(
    `Another problem: ${problem}`,
  );
});

test.each([
  ['a new Service is deleted', 'other', /^in-the-way: .*\[run kubectl delete service other\]/],
  ['an older one is changed back', 'web', /^in-the-way: The Service web .*\[restart\]/],
])('for a port that is taken, %s', async (_, name, expected) => {
  const service = (own) =>
    `{apiVersion: v1, kind: Service, metadata: {name: ${own}}, spec: {type: NodePort, selector: {app: blog}, ports: [{port: 80, nodePort: 30081}]}}`;
  const steps = readLesson(read, 'your-first-service').value.lesson.steps;
  const learner = learnerAt(
    'your-first-service',
    steps.findIndex(({ id }) => id === 'your-turn') + 1,
  );
  await after(learner, ...apply('blog-service.yaml', service(name)));
  expect(await after(learner, ...apply('blog-service.yaml', service('blog')))).toMatch(expected);
});

test('a command with a name of the learner’s choice is not corrected while its Pod starts', async () => {
  const learner = learnerAt('your-first-pod', 1);
  await after(learner, 'kubectl run my_pod --image=nginx');
  learner.do({ command: 'kubectl run mypod --image=nginx' });
  const messages = [];
  while (!learner.isSolved && messages.length < 100) {
    messages.push((await learner.read())?.is);
    learner.wait(300);
  }
  expect(learner.isSolved).toBe(true);
  expect(messages.filter((is) => is !== undefined && is !== 'progress')).toEqual([]);
  expect(messages.length).toBeGreaterThan(1);
});

test('an answer in the console is sent to its field, where a typing error is named', async () => {
  const learner = learnerAt('service-dns', 1);
  expect(await after(learner, 'web.default.svc.cluster.local')).toMatch(/^answer-as-command/);
  const answer = 'web.defualt.svc.cluster.local';
  expect(await after(learner, { tell: 'full-name', answer })).toContain('Check its spelling');
});

test('the comparison names the field on which a goal depends, and leaves the session alone', async () => {
  const learner = learnerAt('ingress', 3);
  const paths = textOf('ingress/solutions/paths.yaml');
  // The label and the type of the first path differ too, and do no harm.
  const own = paths
    .replace('metadata:', 'metadata:\n  labels: {team: web}')
    .replace(/(path: \/\n\s+pathType:) Prefix/, '$1 ImplementationSpecific');
  await after(
    learner,
    ...apply('shop.yaml', own.replace('name: api', 'name: shop')),
    'curl shop.example.com:{http}/ shop.example.com:{http}/api/orders',
  );
  const { hash } = learner.world;
  expect(learner.format(await learner.findCause())).toMatch(
    /Ingress shop\. In .*backend\.service\.name, you have shop where a solution has api\.$/,
  );
  expect(learner.world.hash).toBe(hash);

  await after(learner, ...apply('shop.yaml', own));
  expect(learner.format(await learner.findCause())).toMatch(/^right: .*curl .*\/api\/orders/);
});

test.each([
  ['a-pod-drifts-away', 'another-family', 'helped', /\[run kubectl delete deployment shop\]/],
  ['one-too-many', 'another-number', 'helped', /--replicas=3/],
  ['a-pod-drifts-away', 'one-condition', 'restart', /Restart this step/],
])('in %s, the solution after the reject %s is %s', async (id, name, outcome, expected) => {
  const source = readLesson(read, id).value;
  const pair = await playPair(source, source.proofs.rejects[name]);
  expect(pair.outcome).toBe(outcome);
  expect(pair.lines.at(-1)).toMatch(expected);
});

test('a pair is a dead end if nothing names its obstacle', async () => {
  const source = readLesson(read, 'what-is-kubernetes').value;
  const reject = source.proofs.rejects['kept-the-image'];
  const run = [{ ...reject.run[0], command: 'alias kubectl=true' }];
  expect((await playPair(source, { ...reject, run })).outcome).toBe('dead-end');
});

test('a note offers a restart only once it has outlasted a correction', async () => {
  const source = readLesson(read, 'api-request').value;
  const { step, run } = source.proofs.rejects['quota-deleted'];
  const learner = HelpedLearner.at(
    source,
    source.lesson.steps.find(({ id }) => id === step),
  );
  expect(await after(learner, ...run)).toMatch(/^note\/quota-changed: [^[]*$/);
  expect(await after(learner, 'kubectl create configmap other -n finance')).toMatch(
    /^note\/quota-changed: .*\[restart\]$/,
  );
});

test('a variation of the task’s command that finds the answer is not corrected', async () => {
  const learner = learnerAt('statefulsets', 2);
  expect(await after(learner, 'kubectl exec client -- nslookup cassandra-1.ring')).toBe(
    '(no message)',
  );
});
