/** Tests, on a simulated cluster, when automatic hints appear and disappear. */
import { describe, expect, it } from 'vitest';
import { Learner } from '../../src/lesson/check/learner.ts';
import { isLooking } from '../../src/lesson/goals/read-only-commands.ts';
import { mainTerminal } from '../../src/world/index.ts';

/** Starts a step with these hints. `type` and `wait` return the hints that are shown afterwards. */
function begin(
  conditions: Record<string, string>,
  names: Record<string, string> = {},
  isLasting = false,
) {
  const hints = Object.entries(conditions).map(([id, when]) => ({ id, when, isLasting }));
  const learner = new Learner({
    id: 'hints',
    minutes: 1,
    world: { name: 'three-nodes', seed: 1 },
    setup: { apply: [] },
    names,
    steps: [{ id: 'step', goals: [{ id: 'never', cel: 'false' }], hints }],
  });
  expect(learner.setUp()).toBe(true);
  learner.begin('step');
  const wait = (ms: number) => {
    learner.wait(ms);
    return learner.view.advice;
  };
  const type = (text: string, ms = 3_000) => {
    learner.enter({ type: 'line', terminal: mainTerminal, text }, 0);
    return wait(ms);
  };
  return { learner, type, wait };
}

const waitsFor = (reason: string): string =>
  `po["web"].status.containerStatuses.exists(c, c.state.waiting.reason == "${reason}")`;

describe('a hint about a state', () => {
  it('goes when the Pod with the wrong image is deleted, and stays away from its successor', () => {
    const { type } = begin({ image: 'po["web"].spec.containers[0].image != "nginx"' });
    expect(type('kubectl run web --image=ngnix')).toEqual(['image']);
    expect(type('kubectl create namespace other')).toEqual(['image']);
    expect(type('kubectl delete pod web --wait=false', 500)).toEqual([]);
    expect(type('kubectl wait --for=delete pod/web; kubectl run web --image=nginx', 9_000)).toEqual(
      [],
    );
  });

  it('goes when the missing namespace is created', () => {
    const { type } = begin({ missing: '!("shop" in ns) && typed.exists(t, t.contains("shop"))' });
    expect(type('kubectl run web --image=nginx -n shop')).toEqual(['missing']);
    expect(type('kubectl create namespace shop', 500)).toEqual([]);
  });

  it('is about a terminating Pod only if it asks for one', () => {
    const conditions = {
      map: '"web" in po',
      list: 'size(pods) > 0',
      name: 'web != null',
      container: 'containers.exists(c, c.pod == "web")',
      leaving: 'has(web.metadata.deletionTimestamp)',
    };
    const { type } = begin(conditions, { web: 'pods' });
    expect(type('kubectl run web --image=busybox -- sleep 999', 20_000)).toHaveLength(4);
    expect(type('kubectl delete pod web --wait=false')).toEqual(['leaving']);
  });

  it.each([
    ['CrashLoopBackOff', '--image=busybox -- sh -c "sleep 2; exit 1"'],
    ['ImagePullBackOff', '--image=ngnix'],
  ])('does not flicker during %s, and goes with the Pod', (reason, flags) => {
    const { learner, type } = begin({ fails: waitsFor(reason) });
    type(`kubectl run web ${flags}`);
    expect(learner.until(() => learner.view.advice.length > 0, 90_000)).toBe(true);
    type('kubectl get pods');
    expect(learner.until(() => learner.view.advice.length === 0, 120_000)).toBe(false);
    expect(type('kubectl delete pod web', 500)).toEqual([]);
  });

  it('can be read if the state passes by itself', () => {
    const { wait } = begin({ brief: 'now < 4' });
    expect(wait(9_000)).toEqual(['brief']);
    expect(wait(2_000)).toEqual([]);
  });
});

describe('a hint about an action', () => {
  it('stays while the learner looks, goes with the next attempt, and returns with the mistake', () => {
    const { type } = begin({ stop: 'typed.exists(t, t.contains("stop"))' });
    expect(type('kubectl stop web')).toEqual(['stop']);
    expect(type('kubectl get pods', 30_000)).toEqual(['stop']);
    expect(type('kubectl stop pod web', 500)).toEqual(['stop']);
    expect(type('kubectl delete pod web', 500)).toEqual([]);
    expect(type('kubectl stop web')).toEqual(['stop']);
  });

  it('stays until its condition is false if it is lasting', () => {
    const { type } = begin({ old: '"echo old" in typed && !("echo new" in typed)' }, {}, true);
    expect(type('echo old')).toEqual(['old']);
    expect(type('kubectl create namespace shop')).toEqual(['old']);
    expect(type('echo new', 500)).toEqual([]);
  });

  it('goes with the next look if a look was the mistake', () => {
    const { type } = begin({ kind: 'typed.exists(t, t.contains("logs pod "))' });
    expect(type('kubectl logs pod db')).toEqual(['kind']);
    expect(type('kubectl logs db', 500)).toEqual([]);
  });

  it('can count commands, and ask for one that is missing', () => {
    const { type } = begin({
      again: 'size(typed.filter(t, t == "false")) > 1',
      missing: '!typed.exists(t, t == "true")',
    });
    expect(type('false')).toEqual(['missing']);
    expect(type('false')).toEqual(['missing', 'again']);
    expect(type('false')).toEqual(['missing', 'again']);
    expect(type('true')).toEqual([]);
    expect(type('echo')).toEqual([]);
  });

  it.each([
    ['requests.exists(r, r.from == "laptop" && r.status == 0)', 'curl worker-1:30080'],
    ['writes.exists(w, w.kind == "ConfigMap")', 'kubectl create configmap shop'],
    ['events.exists(e, e.reason == "Scheduled")', 'kubectl run web --image=nginx'],
  ])('goes although %s stays true', (when, mistake) => {
    const { type } = begin({ note: when });
    expect(type(mistake, 15_000)).toEqual(['note']);
    expect(type('kubectl get pods')).toEqual(['note']);
    expect(type('kubectl create namespace shop', 500)).toEqual([]);
  });

  it('goes when the browser opens another page', () => {
    const { learner, wait } = begin({ port: 'pages.exists(p, p.url.contains(":81"))' });
    learner.enter({ type: 'visit', url: 'http://worker-1:81/' }, 0);
    expect(wait(3_000)).toEqual(['port']);
    learner.enter({ type: 'visit', url: 'http://worker-1:82/' }, 0);
    expect(wait(500)).toEqual([]);
  });

  it('counts for the gates even if the next command follows before it is shown', () => {
    const { learner, type } = begin({ stop: 'typed.exists(t, t.contains("stop"))' });
    type('kubectl stop web', 500);
    expect(type('kubectl delete pod web')).toEqual([]);
    expect(learner.checkpoint('end').advised).toEqual(['stop']);
  });
});

it.each([
  ['k -n shop get pods | grep web', true],
  ['ssh worker-1 sudo journalctl -u kubelet | tail', true],
  ['sort answers.txt | uniq -c', true],
  ['kubectl drain --help', true],
  ['kubectl get pods > pods.txt', false],
  ['cat web.yaml | kubectl apply -f -', false],
  ['ssh worker-1 reboot', false],
  ['curl worker-1', false],
])('`%s` only looks: %s', (line, expected) => {
  expect(isLooking(line)).toBe(expected);
});
