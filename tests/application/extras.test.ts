import { beforeAll, expect, it } from 'vitest';
import { messages } from '../../src/app/locales/en/application.ts';
import { layOut } from '../../src/scene/application/layout.ts';
import { outlineOf } from '../../src/scene/application/outline.ts';
import { routingOf } from '../../src/views/observer/references.ts';
import { ApplicationCluster } from './cluster.ts';

let cluster: ApplicationCluster;

/** Returns the texts of the picture in a large pane, and those of the text form. */
function texts(allowsExtras: boolean): string[] {
  const graph = cluster.graph(allowsExtras);
  const { glyphs } = layOut(graph, {
    messages,
    fontSize: 11,
    isDetailed: false,
    width: 1460,
    height: 800,
  });
  return [
    glyphs.flatMap(({ spans }) => spans.map(({ text }) => text)).join(' '),
    outlineOf(graph, messages)
      .map(({ facts }) => facts)
      .join(' '),
  ];
}

beforeAll(() => {
  cluster = new ApplicationCluster();
  const template = {
    metadata: { labels: { app: 'web', team: 'news' } },
    spec: { containers: [{ name: 'nginx', image: 'nginx:1.27' }] },
  };
  cluster.create(
    'ReplicaSet',
    'web',
    { selector: { matchLabels: { app: 'web' } }, template },
    'apps/v1',
  );
  cluster.run(
    'kubectl create service loadbalancer web --tcp=80',
    'kubectl run crash --image=busybox -- false',
    'kubectl create role reader --verb=get,list --resource=pods',
    'kubectl create quota few --hard=pods=2',
    'kubectl create cronjob report --image=busybox --schedule=@yearly',
    `kubectl patch cronjob report -p '{"spec":{"suspend":true}}'`,
  );
  cluster.advance(45_000);
  cluster.run('kubectl set image rs/web nginx=nginx:1.28', 'kubectl scale rs/web --replicas=2');
  cluster.advance(5000);
});

it.each([
  /nginx:1\.27/,
  /10\.244\.\d/,
  /\d restart/,
  /team=news/,
  /pods: get,list/,
  /pods 2\/2/,
  /Suspended/,
  /FailedCreate/,
])('shows %s in spare room, but not in a challenge', (extra) => {
  for (const text of texts(true)) expect(text).toMatch(extra);
  for (const text of texts(false)) expect(text).not.toMatch(extra);
});

it("shows a template's new image, and both addresses of a LoadBalancer", () => {
  const [picture] = texts(true);
  expect(picture).toContain('template nginx:1.28');
  expect(picture).toMatch(/LoadBalancer ClusterIP [\d.]+ External IP <pending>/);
});

it("turns a route's weights into shares", () => {
  const rules = [
    { backendRefs: [{ name: 'a', weight: 9 }, { name: 'b' }] },
    { backendRefs: [{ name: 'c' }] },
  ];
  const route = {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: {},
    spec: { rules },
  };
  expect(routingOf(route as never).backends?.map(({ percent }) => percent)).toEqual([
    90,
    10,
    undefined,
  ]);
});
