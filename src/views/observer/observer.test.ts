import { describe, expect, it } from 'vitest';
import { worldByName } from '../../world/index.ts';
import { Observer } from './observer.ts';

const definition = worldByName('three-nodes')!;
const { openAt } = definition;

const pod = (i: number) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: `p${i}`, namespace: 'default', uid: `u${i}`, creationTimestamp: '' },
  spec: { containers: [], nodeName: 'worker-1' },
  status: { phase: 'Pending' },
});

function write(observer: Observer, at: number, i: number, verb = 'create'): void {
  observer.take({ at, site: 1, record: { type: 'write', verb, object: pod(i), user: 'u' } });
}

function flight(observer: Observer, at: number, id: number, dueAt: number): void {
  const ends = {
    from: 'laptop',
    to: 'control-plane',
    src: '192.168.56.2:1',
    dst: '192.168.56.10:6443',
  };
  const record = { type: 'flight', id: `${id}`, dueAt, what: 'GET /', isBrief: true, ...ends };
  observer.take({ at, site: 0, record });
}

describe('updates', () => {
  it('are limited in size and together contain every object', () => {
    const observer = new Observer(definition, 0);
    for (let i = 0; i < 1_000; i++) write(observer, openAt + i, i);
    const received: string[] = [];
    let reset = true;
    do {
      const { pods } = observer.update(openAt + 1_000, reset);
      expect(pods.length).toBeLessThanOrEqual(300);
      received.push(...pods.map(({ name }) => name));
      reset = false;
    } while (observer.hasMore);
    expect(received.length).toBe(1_000);
    expect(new Set(received).size).toBe(1_000);
    expect(observer.update(openAt + 1_000, false).pods).toEqual([]);
  });

  it('report a Pod as removed if it is deleted before it was sent', () => {
    const observer = new Observer(definition, 0);
    for (let i = 0; i < 400; i++) write(observer, openAt, i);
    observer.update(openAt, false);
    write(observer, openAt + 1, 399, 'delete');
    const { pods, removed } = observer.update(openAt + 1, false);
    expect(removed).toEqual(['u399']);
    expect(pods.map(({ uid }) => uid)).not.toContain('u399');
  });

  it('repeat all ticks and in-flight messages after a reset', () => {
    const observer = new Observer(definition, 0);
    write(observer, openAt + 1, 1);
    flight(observer, openAt + 1, 1, openAt + 100);
    flight(observer, openAt + 1, 2, openAt + 3);
    const first = observer.update(openAt + 3, false);
    expect(first.ticks).toHaveLength(1);
    expect(first.flights).toHaveLength(2);
    const next = observer.update(openAt + 3, false);
    expect(next).toMatchObject({ ticks: [], flights: [] });
    const again = observer.update(openAt + 4, true);
    expect(again.ticks).toEqual(first.ticks);
    expect(again.flights).toEqual(first.flights.slice(0, 1));
  });

  it('have only the messages that the page draws at their time', () => {
    const observer = new Observer(definition, 0);
    flight(observer, openAt, 1, openAt + 0.25);
    flight(observer, openAt + 1, 2, openAt + 1.25);
    const { flights } = observer.update(openAt + 1.5, false);
    expect(flights).toMatchObject([{ sentAt: openAt + 1 }]);
  });

  it('handle many in-flight messages in linear time and keep the newest', () => {
    const observer = new Observer(definition, 0);
    // This would take minutes if the list were scanned for every new message.
    for (let i = 0; i < 100_000; i++) flight(observer, openAt, i, openAt + 100);
    const { flights } = observer.update(openAt + 1, true);
    expect(flights).toHaveLength(400);
    expect(flights.at(-1)).toMatchObject({ id: expect.stringContaining('/99999/') });
    expect(observer.update(openAt + 200, true).flights).toEqual([]);
  });

  it('use bounded memory over a long session', () => {
    const observer = new Observer(definition, 0);
    for (let i = 0; i < 12_000; i++) {
      write(observer, openAt + i, i);
      write(observer, openAt + i, i, 'delete');
      flight(observer, openAt + i, i, openAt + i + 1);
    }
    expect(observer.causes.size).toBeLessThan(1_100);
    const { ticks, flights } = observer.update(openAt + 12_000, true);
    expect(ticks.length).toBeLessThanOrEqual(10_000);
    expect(ticks.at(-1)!.what).toBe('Pod p11999');
    expect(flights).toHaveLength(1);
  });
});

describe('cards', () => {
  const make = (kind: string, name: string, rest: object = {}, at = openAt) => {
    const metadata = {
      name,
      namespace: 'default',
      uid: `${kind}/${name}`,
      creationTimestamp: new Date(at).toISOString(),
    };
    return { apiVersion: 'v1', kind, metadata, ...rest };
  };
  const cardsOf = (...objects: readonly object[]) => {
    const observer = new Observer(definition, 0);
    for (const object of objects) {
      const record = { type: 'write', verb: 'create', object, user: 'kubernetes-admin' };
      observer.take({ at: openAt, site: 1, record });
    }
    return observer.update(openAt, true);
  };

  it("are made for the user's objects, not for system objects", () => {
    const { cards } = cardsOf(
      make('ConfigMap', 'settings', { data: { COLOR: 'blue' } }),
      make('Secret', 'login', { data: { password: 'aHVudGVyMg==' } }),
      make('Secret', 'sh.helm.release.v1.shop.v1', { type: 'helm.sh/release.v1' }),
      make('Widget', 'mine'),
      make('ConfigMap', 'kube-root-ca.crt'),
      make('Lease', 'leader'),
      make('ConfigMap', 'older', {}, openAt - 1_000),
    );
    expect(cards?.map(({ name, note }) => `${name}: ${note}`)).toEqual([
      'settings: COLOR',
      'login: password',
      'mine: ',
    ]);
    expect(JSON.stringify(cards)).not.toContain('aHVudGVyMg');
  });

  it('are referenced by the Pods that use them', () => {
    const env = [{ name: 'P', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }];
    const volumes = [
      { name: 'kube-api-access-x', projected: { sources: [{ configMap: { name: 'ca' } }] } },
      { name: 'data', persistentVolumeClaim: { claimName: 'disk' } },
    ];
    const containers = [{ name: 'web', env, envFrom: [{ configMapRef: { name: 'settings' } }] }];
    const { pods } = cardsOf(
      make('Pod', 'user', { spec: { containers, volumes } }),
      make('Pod', 'other', { spec: { containers: [{ name: 'web' }], volumes: [volumes[0]] } }),
    );
    expect(pods.map(({ uses }) => uses)).toEqual([
      ['ConfigMap/ca', 'PersistentVolumeClaim/disk', 'ConfigMap/settings', 'Secret/login'],
      undefined,
    ]);
  });
});
