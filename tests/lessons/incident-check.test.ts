/** Each proof of an incident can fail, and its goals accept only the real shop. */
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { checkAttempts, checkIncident } from '../../src/lesson/incident/check-incident.ts';
import { incidentStep } from '../../src/lesson/incident/incident.ts';
import { readIncident } from '../../src/lesson/incident/read-incident.ts';

const read = readerOf('lessons');
const id = 'incidents/scaled-to-zero@cart';

/** Returns a reader with other fields in the cause and the shop, and with shorter waits. */
const changed =
  (cause, shop = {}) =>
  (path) => {
    const fields = {
      'incidents/causes/scaled-to-zero.yaml': cause,
      'incidents/shop.yaml': { alert: 'true', wait: '40s', ...shop },
      'incidents/surroundings.yaml': { healthy: '5s', before: [], after: [] },
    }[path];
    return fields
      ? Buffer.from(stringify({ ...parse(read(path).toString()), ...fields }))
      : read(path);
  };

it.each([
  ['is not the id of a lesson', { lesson: 'missing' }, {}],
  [
    'not healthy before the break',
    {},
    { visitors: { to: 'ingress/shop', rate: 1, paths: ['/status'] } },
  ],
  [
    'a command fails: Error from server (NotFound)',
    { break: ['kubectl delete service missing'] },
    {},
  ],
  ['does not hurt visitors', { break: ['kubectl set image deployment/web web=missing'] }, {}],
  ['heals by itself', { break: ['kubectl delete pods -l app=cart'] }, {}],
  ['true before the repair', { fixed: 'true' }, {}],
  ['the repair misses the goal "served"', { repair: ['kubectl rollout restart deployment'] }, {}],
])('reports "%s"', (message, cause, shop) => {
  expect(checkIncident(changed(cause, shop), id, true).problems).toMatchObject([
    { cause: expect.stringContaining(message) },
  ]);
});

it('reports a pair that needs only one repair', () => {
  const repair = [
    'kubectl scale deployment cart --replicas=1',
    'kubectl set selector service web app=web',
  ];
  expect(
    checkIncident(changed({ repair }), `${id}+wrong-selector@web`, true).problems,
  ).toMatchObject([
    {
      file: 'incidents/causes/wrong-selector.yaml',
      cause: 'this heals with the repair of scaled-to-zero',
    },
  ]);
});

it('tells a firewall that admits the nodes from Pods that were moved away', () => {
  const source = valueOf(
    readIncident(changed({}, { wait: '2m' }), 'incidents/overlay-blocked@worker-1'),
  );
  expect(checkAttempts(source, source.causes[0])).toEqual({
    problems: [],
    solutions: 2,
    rejects: 1,
  });
});

it('has metrics at the start, and a bad release that one rollback does not undo', () => {
  const learner = new Learner(valueOf(readIncident(read, 'incidents/cpu-throttled@cart')).lesson);
  learner.setUp();
  learner.begin(incidentStep);
  learner.click('kubectl top pods');
  expect(learner.printed).toMatch(/^cart-\S+ +1?\dm/m);
  learner.click('kubectl rollout undo deployment cart && kubectl get deployment cart -o yaml');
  expect(learner.printed).toContain('cpu: 10m');
});

it('is not resolved by an alias for a wrong name, or by deleting every NetworkPolicy', () => {
  const learner = new Learner(valueOf(readIncident(read, 'incident-1-2-lantern')).lesson);
  learner.setUp();
  learner.begin(incidentStep);
  const missedAfter = (command) => {
    learner.click(command);
    learner.wait(45_000);
    return learner.view.goals.flatMap(({ id, isMet }) => (isMet ? [] : id));
  };
  learner.click('kubectl delete networkpolicy backend');
  expect(
    missedAfter('kubectl expose deploy cart --name carts --port 80 --target-port 8080'),
  ).toEqual(['cause']);
  expect(missedAfter('kubectl delete networkpolicy --all')).toContain('safeguards');
});

it('rejects pages that avoid the broken service, and accepts a Deployment that replaces it', () => {
  // This code has the same cause. Findings are hidden from learners, but not under an author's id.
  const learner = new Learner(valueOf(readIncident(changed({}), 'incident-1-1-217')).lesson);
  learner.setUp();
  learner.begin(incidentStep);
  const missedAfter = (...commands) => {
    for (const command of commands) learner.click(command);
    learner.until(() => learner.isSolved, 40_000);
    return learner.checkpoint('tried').missed;
  };
  const target = (name) => `kubectl set selector service cart app=${name}`;

  expect(learner.progress.explainGoals()).toMatchObject({ cause: undefined });
  learner.click('kubectl scale deployment cart --replicas=1');
  expect(missedAfter(target('catalog'))).toEqual(['uses-cart']);
  expect(
    missedAfter(
      'kubectl create deployment other --image=nginxinc/nginx-unprivileged',
      target('other'),
    ),
  ).toEqual(['uses-cart']);
  expect(missedAfter('kubectl set env deployment/web UPSTREAMS-')).toEqual([
    'uses-catalog',
    'uses-cart',
    'uses-payments',
  ]);
  expect(
    missedAfter(
      'kubectl delete deployment cart',
      'kubectl rollout undo deployment web',
      'kubectl create deployment new --image=kubarium/shop:2.0',
      'kubectl set env deployment/new NAME=cart',
      target('new'),
    ),
  ).toEqual([]);
});
