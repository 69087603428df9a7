import { expect, test } from 'vitest';
import { Player } from '../../session/player.ts';
import type { BrowserView } from '../views.ts';
import { worldByName } from '../../world/index.ts';
import { Observer } from './observer.ts';

function laptop() {
  const epoch = Date.UTC(2026, 0, 1);
  const observer = new Observer(worldByName('three-nodes')!, epoch);
  const sink = observer.take.bind(observer);
  const player = new Player({ world: 'three-nodes', seed: 1, epoch, sink });
  return {
    type: (line: string): string => player.command('console', line).trim(),
    open: (url: string, way?: 'back' | 'forward'): BrowserView | undefined => {
      const input = { type: 'visit', url, ...(way === undefined ? {} : { way }) } as const;
      player.world.enter({ at: player.world.now, input });
      player.advance(11_000);
      return observer.update(player.world.now, false).browser;
    },
  };
}

/** Returns the names of the Pods that the request reached. */
const pods = (view: BrowserView | undefined): (string | undefined)[] | undefined =>
  view?.page?.by.map(({ pod }) => pod?.name);

test('names the Pod that responded, through a NodePort and through port-forward', () => {
  const { open, type } = laptop();
  type('kubectl create deployment web --image=nginx --replicas=2');
  type('kubectl create service nodeport web --tcp=80 --node-port=30080');
  type('kubectl rollout status deployment web');
  const names = type('kubectl get pods -o name').split('\n').sort();
  const answered = new Set<string>();
  for (let i = 0; i < 12; i++) {
    const by = pods(open('192.168.56.11:30080'));
    expect(by).toHaveLength(1);
    answered.add(`pod/${by?.[0]}`);
  }
  expect([...answered].sort()).toEqual(names);
  type(`kubectl port-forward ${names[1]} 8080:80 > /dev/null &`);
  type('sleep 2');
  expect(pods(open('localhost:8080'))).toEqual([undefined, names[1]?.slice(4)]);
});

test('names both the Ingress controller and the backend Pod', () => {
  const { open, type } = laptop();
  const manifest =
    'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml';
  type(`kubectl apply -f ${manifest}`);
  type('kubectl create deployment web --image=nginx');
  type('kubectl expose deployment web --port=80');
  type('kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller');
  type('sleep 2');
  type('kubectl create ingress web --class=nginx --rule="shop.local/*=web:80"');
  type('kubectl rollout status deployment web');
  type('echo "192.168.56.12 shop.local" >> /etc/hosts; sleep 5');
  const port = type(
    `kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{.spec.ports[0].nodePort}'`,
  );
  const view = open(`shop.local:${port}`);
  expect(view?.page?.status).toBe(200);
  expect(pods(view)).toEqual([
    expect.stringMatching(/^ingress-nginx-controller-/),
    expect.stringMatching(/^web-/),
  ]);
});

test('Back and Forward move through the visited pages', () => {
  const { open } = laptop();
  expect(open('192.168.56.11:1')).not.toHaveProperty('back');
  open('192.168.56.11:2');
  expect(open('192.168.56.11:2')).toMatchObject({ back: '192.168.56.11:1' });
  expect(open('192.168.56.11:1', 'back')).toMatchObject({ forward: '192.168.56.11:2' });
  expect(open('192.168.56.11:3')).toMatchObject({ back: '192.168.56.11:1' });
  expect(open('192.168.56.11:1', 'back')).toMatchObject({ forward: '192.168.56.11:3' });
});

test('shows a page of the simulated internet', () => {
  const { open } = laptop();
  expect(open('nginx.org')?.page?.content).toMatchObject({
    form: 'text',
    text: expect.stringMatching(/^This is nginx\.org, as far/),
  });
});
