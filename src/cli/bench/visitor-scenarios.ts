/** The applications and the traffic that the benchmark of visitors runs. */
import type { VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { defaultEpoch } from '../../world/definition.ts';
import type { Input } from '../../world/index.ts';
import { definitionOf } from './worlds.ts';

export const benchRate = 20;

const nginx = `kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl expose deployment web --port 80`;

const ingress = `kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/baremetal/deploy.yaml
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
sleep 3
kubectl create ingress web --class nginx --rule 'web.example/*=web:80'`;

const shop = `for name in web cart stock; do
  kubectl create deployment $name --image=kubarium/shop:1.0 --replicas=2
  kubectl expose deployment $name --port 80 --target-port 8080
done
kubectl set env deployment/web UPSTREAMS=http://cart
kubectl set env deployment/cart UPSTREAMS=http://stock`;

export const nodePods = 10;

const nodeServer = `kubectl create deployment web --image=node:22-alpine --replicas=${nodePods} -- node -e '
let count = 0;
require("http").createServer((request, response) => {
  response.setHeader("Content-Type", "application/json");
  response.end(JSON.stringify({ path: request.url, pod: process.env.HOSTNAME, count: ++count }));
}).listen(8080)'
kubectl expose deployment web --port 80 --target-port 8080`;

const visitors = (kind: VisitorTarget['kind']): Input => ({
  type: 'visitors',
  to: { kind, namespace: 'default', name: 'web' },
  rate: benchRate,
});

const curlLoop: Input = {
  type: 'script',
  run: 2,
  script: `kubectl run client --image=curlimages/curl --command -- sh -c 'while true; do curl -so /dev/null web; sleep ${1 / benchRate}; done'`,
};

/** The load generator of the usual autoscaling exercise. */
const wgetLoop: Input = {
  type: 'script',
  run: 2,
  script: `kubectl run load --image=busybox -- sh -c 'while true; do wget -q -O- http://web; done'`,
};

const scenarios = {
  'wget loop': [nginx, wgetLoop],
  'curl loop': [nginx, curlLoop],
  Service: [nginx, visitors('Service')],
  node: [nodeServer, visitors('Service')],
  Ingress: [`${nginx}\n${ingress}`, visitors('Ingress')],
  'Ingress and 3 services': [`${shop}\n${ingress}`, visitors('Ingress')],
} as const;

export type VisitorScenario = keyof typeof scenarios;

/** Returns a session that ends once the traffic is steady. */
export function visitorSession(scenario: VisitorScenario): SessionFile {
  const [script, traffic] = scenarios[scenario];
  const { name, openAt } = definitionOf('three-nodes');
  return {
    format: 'kubarium-session',
    version: 1,
    world: name,
    seed: 1,
    epoch: defaultEpoch,
    inputs: [
      { at: openAt + 1_000, input: { type: 'script', run: 1, script } },
      { at: openAt + 90_000, input: traffic },
    ],
    until: openAt + 110_000,
  };
}
