/** A failure that rests on a stand-in's guess says so, and one that does not is left alone. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { messages as english } from '../../src/app/locales/en/help-texts.ts';
import { describeDiagnosis } from '../../src/app/locales/describe-message.ts';
import { cardAddressOf } from '../../src/app/workspace/console/note-links.ts';
import type { VisitorRequest } from '../../src/lib/traffic/visitors.ts';
import { findPlaceholders } from '../../src/trace/placeholders.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import type { RootCause } from '../../src/views/diagnosis/diagnosis.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';
import { explainRequest } from '../../src/views/failed-request/explain-request.ts';
import { chooseMessage } from '../../src/views/help/choose-message.ts';
import { observeSituation } from '../../src/views/help/observe.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const pod = (name: string, container: string, spec = ''): string =>
  `echo '{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: "jane/${name}:1", ${container}}], ${spec}}}' | kubectl create -f -`;
const describeImage = (name: string, fields: string): string =>
  `echo '{image: jane/${name}, base: stand-in, ${fields}}' | standin -f -`;
const script = (text: string): string => `command: [sh, -ec, "${text}"]`;
const execProbe = (command: string): string =>
  `readinessProbe: {periodSeconds: 2, exec: {command: [${command}]}}`;

function openWorld() {
  const { player, world } = observedPlayer();
  const run = (line: string): string => player.command('console', line);
  run('standin --auto');
  const notes = (): string[] => {
    run('echo');
    const text = world.observer.terminals.find('console')?.text ?? '';
    return [...text.matchAll(/^kubarium: (.*)$/gm)].map(([, line = '']) => line);
  };
  return { player, world, run, notes };
}

describe('containers', () => {
  const mount = 'volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]';
  /** By Pod: its commands, its cause, its guess, and the card's field that its last note opens. */
  const cases: Record<string, readonly [string[], string?, object?, string?]> = {
    file: [
      [pod('file', execProbe('stat, /tmp/ready'))],
      'probeFails',
      { is: 'failedProbe', command: 'stat /tmp/ready' },
      'readiness',
    ],
    sealed: [
      [pod('sealed', execProbe('sh, -c, vault status'))],
      'worksAsStandIn',
      { is: 'skippedProbe', command: 'vault' },
      'readiness',
    ],
    reads: [
      [pod('reads', script('render /tmp/out; cat /tmp/out; server'))],
      'programFails',
      { is: 'skippedProgram', command: 'render' },
      'skipped',
    ],
    empty: [
      [pod('empty', script('token=$(login); test -n \\"$token\\"; server'))],
      'programFails',
      { is: 'emptyOutput', command: 'login' },
      'skipped',
    ],
    site: [
      [
        pod(
          'site',
          `${mount}, readinessProbe: {httpGet: {port: 80}}`,
          `initContainers: [{name: i, image: jane/sync, args: [clone], ${mount}}]`,
        ).replace('jane/site:1', 'nginx'),
      ],
      'probeGetsError',
      { is: 'skippedProgram', image: 'jane/sync', command: 'clone' },
    ],
    hook: [
      [pod('hook', 'lifecycle: {postStart: {exec: {command: [cat, /tmp/pid]}}}')],
      'postStartFails',
      { is: 'failedHook', command: 'cat /tmp/pid' },
      'skipped',
    ],
    small: [
      [pod('small', 'resources: {limits: {memory: 30Mi}}')],
      'worksAsStandIn',
      { is: 'lowLimit', limit: '30Mi' },
      'memory',
    ],
    large: [
      [
        describeImage('large', 'memory: 300Mi'),
        pod('large', 'resources: {limits: {memory: 64Mi}}'),
      ],
      'memoryLimitExceeded',
      { is: 'memory', memory: '300Mi' },
      'memory',
    ],
    slow: [
      [
        describeImage('slow', 'startTime: 2m'),
        pod('slow', 'livenessProbe: {periodSeconds: 3, httpGet: {port: 80}}'),
      ],
      'probe',
      { is: 'startTime', time: '2m0s' },
      'startTime',
    ],
    lost: [
      [
        describeImage('lost', 'missingPaths: [/up]'),
        pod('lost', 'readinessProbe: {httpGet: {port: 80, path: /up}}'),
      ],
      'probeGetsError',
      { is: 'missingPath', path: '/up' },
    ],
    exits: [[pod('exits', script('migrate; exit 3'))], 'programFails'],
    remote: [[pod('remote', script('migrate; wget -qO- nowhere'))], 'programFails'],
    removes: [
      [pod('removes', `${script('sleep 999')}, ${execProbe('cat, /tmp/ok')}`)],
      'probeFails',
    ],
    copies: [[pod('copies', script('mkdir /tmp/p; fetch /tmp/p; cp /tmp/p/* /mnt; server'))]],
    always: [[describeImage('always', 'readiness: always'), pod('always', execProbe('ls, /r'))]],
    named: [[pod('named', 'readinessProbe: {httpGet: {port: 80, path: /does/not/exist}}')]],
    given: [
      [
        describeImage('given', 'files: {/bin/login: "#!/bin/sh\\necho 1", /etc/app/a: b}'),
        pod(
          'given',
          `${script('login | grep 1; cat /etc/app/a; server')}, securityContext: {readOnlyRootFilesystem: true}`,
        ),
      ],
    ],
  };
  let opened: ReturnType<typeof openWorld>;
  let causes: readonly RootCause[] = [];
  let notes: string[] = [];

  beforeAll(async () => {
    opened = openWorld();
    for (const line of Object.values(cases).flatMap(([lines]) => lines)) opened.run(line);
    opened.player.advance(100_000);
    causes = await diagnose(opened.world);
    notes = opened.notes();
  });

  test.each(Object.entries(cases))('%s', (name, [, cause, guess, field]) => {
    const found = causes.find(({ chain }) => chain.at(-1)?.name === name);
    expect(found?.cause.is ?? 'none').toMatch(cause ?? 'none');
    expect(found?.guess).toEqual(guess && expect.objectContaining(guess));
    if (cause === undefined) expect(opened.run(`kubectl get pod ${name}`)).toContain('1/1');
    const own = notes.filter((line) => line.includes(`jane/${name}:1`));
    if (field === undefined) expect(own.join()).not.toMatch(/failed|fails/);
    else {
      expect(cardAddressOf(own.at(-1) ?? '')).toBe(`image-card:jane/${name}:1#${field}`);
      expect(own.at(-1)).toContain(`"${field === 'skipped' ? 'files' : field}`);
    }
    if (found?.guess) expect(describeDiagnosis(found, english)).toContain('stand-in for');
  });

  test('a wait that times out gets the guess as its message', async () => {
    const messageAfter = async (name: string) => {
      opened.run(`kubectl wait pod/${name} --for=condition=Ready --timeout=1s`);
      const request = { terminal: 'console', revealed: [] };
      return chooseMessage(await observeSituation(opened.world, request));
    };
    expect(await messageAfter('file')).toMatchObject({
      diagnosis: { guess: { is: 'failedProbe' } },
    });
    expect((await messageAfter('removes'))?.is).not.toBe('diagnosis');
  });
});

test('names the deleted Job that would have created a Secret, and offers a placeholder', async () => {
  const { player, world, run, notes } = openWorld();
  const needs = (name: string, secret: string, key: string): string =>
    pod(name, `env: [{name: A, valueFrom: {secretKeyRef: {name: ${secret}, key: ${key}}}}]`);
  run('kubectl create job unrelated --image=jane/tool -- report');
  run(
    `${needs('a', 'cache', 'user')}; ${needs('b', 'cache', 'password')}; ${needs('c', 'own', 'x')}`,
  );
  player.advance(20_000);
  expect(findPlaceholders(world.observer.cluster)).toEqual([]);

  run('kubectl create role r --verb=create --resource=secrets');
  run('kubectl create role s --verb=get --resource=secrets --resource-name=cache');
  for (const role of ['r', 's'])
    run(`kubectl create rolebinding ${role} --role=${role} --serviceaccount=default:default`);
  run('kubectl create job init --image=jane/tool -- generate; sleep 15');
  run('kubectl delete job init; kubectl delete role,rolebinding r s');
  player.advance(30_000);
  const command =
    'kubectl create secret generic cache -n default --from-literal=password=placeholder --from-literal=user=placeholder';
  expect(findPlaceholders(world.observer.cluster).map((one) => one.command)).toEqual([command]);
  const offers = (await diagnose(world)).map(
    ({ guess, workaround }) => guess && [guess, workaround],
  );
  const offer = [expect.objectContaining({ role: 'job', writer: 'init' }), command];
  expect(offers).toEqual([offer, offer, undefined]);
  expect(notes().filter((line) => line.endsWith(command))).toHaveLength(1);

  run(command);
  player.advance(30_000);
  expect(run('kubectl get pods a b --no-headers').match(/1\/1/g)).toHaveLength(2);
});

test('a failed request names the assumed call, and where it was found', async () => {
  const { player, world, run } = openWorld();
  run('kubectl create service clusterip cart --tcp=80');
  run('kubectl run shop --image=jane/shop:1 --port=80 --expose --env=CART_URL=http://cart');
  player.advance(20_000);
  const to = { kind: 'Service', namespace: 'default', name: 'shop', paths: ['/'] } as const;
  player.plan({ at: world.now + 1, input: { type: 'visitors', to, rate: 5 } });
  player.advance(5_000);
  const request = world.observer.traffic.failures.at(-1);
  const { cause, guesses } = await explainRequest(world, request as VisitorRequest);
  expect(cause?.is).toBe('noReadyEndpoint');
  expect(guesses).toMatchObject([
    { is: 'call', image: 'jane/shop:1', service: 'cart', source: { in: 'env', name: 'CART_URL' } },
  ]);
});
