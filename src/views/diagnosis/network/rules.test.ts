import { beforeAll, describe, expect, test } from 'vitest';
import { diagnose } from '../diagnose.ts';
import { observedPlayer } from '../testing.ts';

const { player, world } = observedPlayer();
const run = (line: string): string => player.command('console', line);
const github = 'https://raw.githubusercontent.com';

const apply =
  (apiVersion: string, kind: string) =>
  (spec: string, name = 'web'): string =>
    `echo '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | kubectl apply -f -`;
const service = (selector = 'app: web', target = '80', more = ''): string =>
  apply(
    'v1',
    'Service',
  )(`${more} selector: {${selector}}, ports: [{port: 80, targetPort: ${target}}]`);
const ingress = (more = 'ingressClassName: nginx,', name = 'web', port = 'number: 80'): string =>
  apply(
    'networking.k8s.io/v1',
    'Ingress',
  )(`${more} defaultBackend: {service: {name: ${name}, port: {${port}}}}`);
const policy = apply('networking.k8s.io/v1', 'NetworkPolicy');
const gateway = (className = 'nginx', protocol = 'HTTP'): string =>
  apply(
    'gateway.networking.k8s.io/v1',
    'Gateway',
  )(
    `gatewayClassName: ${className}, listeners: [{name: public, port: 80, protocol: ${protocol}, hostname: a.test}]`,
  );
const route = (parent = 'name: web', backend = 'name: web, port: 80', host = 'a.test'): string =>
  apply(
    'gateway.networking.k8s.io/v1',
    'HTTPRoute',
  )(`parentRefs: [{${parent}}], hostnames: [${host}], rules: [{backendRefs: [{${backend}}]}]`);
const deployment = (name: string, spec: string): string =>
  apply('apps/v1', 'Deployment')(
    `selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${spec}}}`,
    name,
  );
const echo = (ip: string): string =>
  deployment(
    'api',
    `containers: [{name: c, image: hashicorp/http-echo, args: [-text=ok, "-listen=${ip}:80"]}]`,
  );
const client = (dnsPolicy: string): string =>
  deployment(
    'client',
    `dnsPolicy: ${dnsPolicy}, containers: [{name: c, image: busybox, command: [sleep, infinity], readinessProbe: {exec: {command: [wget, -qO-, "http://web"]}}}]`,
  );
const dnsEgress = (protocol: string): string =>
  policy(
    `podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: ${protocol}}]}]`,
  );
const metallb = (kind: string, spec: string): string =>
  `${apply('metallb.io/v1beta1', kind)(spec)} -n metallb-system`;

/** A cause with its values, how to plant it, what its command prints, and the repair. */
type Row = readonly [is: string, values: object, plant: string, output: RegExp, repair: string];

function check(rows: readonly Row[]): void {
  test.each(rows)(
    '%s %j',
    async (...[is, values, plant, output, repair]) => {
      run(plant);
      player.advance(12_000);
      const found = await diagnose(world);
      const printed = run(found[0]?.command ?? 'true');
      run(repair);
      player.advance(500);
      const remaining = await diagnose(world);
      player.advance(12_000);
      expect(found.map(({ cause }) => cause)).toMatchObject([{ is, ...values }]);
      expect(printed).toMatch(output);
      expect(remaining).toEqual([]);
    },
    60_000,
  );
}

beforeAll(() => {
  run(`kubectl create deployment web --image=nginx; ${service()}; kubectl create namespace other`);
  run('kubectl rollout status deployment web');
});

describe('Services', () => {
  check([
    [
      'selectorMismatch',
      { wanted: 'app=wbe', found: 'app=web' },
      service('app: wbe'),
      /app=web/,
      service(),
    ],
    [
      'selectorMatchesNothing',
      { selector: 'app=db' },
      'kubectl create service clusterip db --tcp=80',
      /LABELS/,
      'kubectl delete service db',
    ],
    [
      'podsInOtherNamespace',
      { namespace: 'default' },
      `kubectl delete service web; ${service()} -n other`,
      /default +web-/,
      `kubectl delete service web -n other; ${service()}`,
    ],
    [
      'targetPortClosed',
      { wanted: '8080', found: '80' },
      service('app: web', '8080'),
      /TargetPort: +8080/,
      service(),
    ],
    [
      'targetPortNameUnknown',
      { wanted: 'http' },
      service('app: web', 'http'),
      /TargetPort: +http/,
      service(),
    ],
    [
      'listensOnLoopback',
      { port: 80 },
      `${echo('127.0.0.1')}; kubectl expose deployment api --port=80`,
      /127\.0\.0\.1:80/,
      echo('0.0.0.0'),
    ],
    [
      'selectorMatchesSeveral',
      { owners: 'deployment/web, pod/old' },
      'kubectl run old --image=nginx -l app=web',
      /old/,
      'kubectl label pod old app-',
    ],
    [
      'selectorMatchesStrayPod',
      { pod: 'cache' },
      'kubectl run cache --image=redis -l app=web',
      /cache/,
      'kubectl label pod cache app-',
    ],
    [
      'noLoadBalancer',
      { isMinikube: false, suggestsDesktop: true },
      service('app: web', '80', 'type: LoadBalancer,'),
      /<pending>/,
      service(),
    ],
    [
      'kubeProxyNotRunning',
      {},
      'kubectl get ds kube-proxy -n kube-system -o yaml >proxy.yaml; kubectl delete -f proxy.yaml; sleep 5; kubectl expose deployment web --name=new --port=80',
      /No resources/,
      'kubectl create -f proxy.yaml',
    ],
  ]);
});

describe('DNS', () => {
  check([
    [
      'dnsPolicySkipsCluster',
      { host: 'web' },
      client('Default'),
      /dnsPolicy: Default/,
      client('ClusterFirst'),
    ],
    [
      'dnsServiceMissing',
      {},
      'kubectl delete deployment client; kubectl get service kube-dns -n kube-system -o yaml >dns.yaml; kubectl delete -f dns.yaml',
      /No resources/,
      'kubectl create -f dns.yaml',
    ],
    [
      'dnsWithoutPods',
      { isScaledToZero: true },
      'kubectl scale deployment coredns -n kube-system --replicas=0',
      /coredns +0\/0/,
      'kubectl scale deployment coredns -n kube-system --replicas=2',
    ],
  ]);
});

describe('NetworkPolicies', () => {
  check([
    [
      'policyNotEnforced',
      {},
      dnsEgress('UDP'),
      /kube-flannel/,
      `kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`,
    ],
    ['policyBlocksDns', { allowsTcp: true }, dnsEgress('TCP'), /53\/TCP/, dnsEgress('UDP')],
    [
      'policyNotEnforced',
      {},
      'kubectl -n kube-system delete daemonset kube-network-policies',
      /kube-flannel/,
      `kubectl apply -f ${github}/projectcalico/calico/v3.32.1/manifests/calico.yaml`,
    ],
    [
      'policyBlocksRequest',
      { side: 'ingress', from: 'old', port: 80 },
      `${policy('podSelector: {}')}; sleep 1; kubectl exec old -- curl -m 1 web`,
      /isolated/,
      policy('podSelector: {}, ingress: [{from: [{podSelector: {}}]}]'),
    ],
    [
      'policySelectsNothing',
      { selector: 'app=wbe' },
      policy('podSelector: {matchLabels: {app: wbe}}'),
      /app=web/,
      'kubectl delete networkpolicy web',
    ],
  ]);
});

describe('Ingresses', () => {
  check([
    [
      'noIngressController',
      {},
      ingress(),
      /^(?!.*ingress).*coredns/s,
      `kubectl apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
    ],
    [
      'ingressClassNotServed',
      { wanted: '', found: 'nginx' },
      `sleep 40; ${ingress('')}`,
      /web +<none>/,
      ingress(),
    ],
    [
      'ingressClassNotServed',
      { wanted: 'ngnix' },
      ingress('ingressClassName: ngnix,'),
      /ngnix.*nginx/s,
      ingress(),
    ],
    [
      'routeTargetMissing',
      { kind: 'Service', wanted: 'wbe' },
      ingress(undefined, 'wbe'),
      /web/,
      ingress(),
    ],
    [
      'backendPortUnknown',
      { wanted: '8080', found: '80' },
      ingress(undefined, 'web', 'number: 8080'),
      / 80\/TCP/,
      ingress(),
    ],
    [
      'routeTargetMissing',
      { kind: 'Secret', elsewhere: 'other' },
      `kubectl create secret generic tls -n other; ${ingress('ingressClassName: nginx, tls: [{secretName: tls}],')}`,
      /other +tls/,
      ingress(),
    ],
    [
      'ingressClassNotServed',
      { wanted: 'traefik' },
      ingress('ingressClassName: traefik,'),
      /traefik.*nginx/s,
      'helm install traefik oci://ghcr.io/traefik/helm/traefik --set service.spec.type=NodePort --wait',
    ],
  ]);
});

describe('Gateways', () => {
  const fabric = `${github}/nginx/nginx-gateway-fabric/v2.2.2/deploy`;
  const definitions =
    'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml';
  check([
    [
      'noGatewayController',
      {},
      `kubectl apply -f ${definitions} -f ${fabric}/crds.yaml; sleep 2; ${gateway()}`,
      /No resources/,
      `kubectl apply -f ${fabric}/nodeport/deploy.yaml`,
    ],
    ['routeTargetMissing', { kind: 'Gateway', found: 'web' }, route('name: wbe'), /web/, route()],
    [
      'listenerUnknown',
      { wanted: 'http', found: 'public' },
      route('name: web, sectionName: http'),
      /NoMatchingParent/,
      route(),
    ],
    [
      'routeHostnameRefused',
      { found: 'a.test' },
      route(undefined, undefined, 'b.test'),
      /NoMatchingListenerHostname/,
      route(),
    ],
    [
      'backendPortUnknown',
      { wanted: '81' },
      route(undefined, 'name: web, port: 81'),
      / 80\/TCP/,
      route(),
    ],
    [
      'referenceNotGranted',
      {},
      route(undefined, 'name: kube-dns, namespace: kube-system, port: 53'),
      /RefNotPermitted/,
      route(),
    ],
    [
      'routeNotAllowed',
      {},
      `${apply('gateway.networking.k8s.io/v1', 'HTTPRoute')('parentRefs: [{name: web, namespace: default}]')} -n other`,
      /NotAllowedByListeners/,
      'kubectl delete httproute web -n other',
    ],
    [
      'listenerInvalid',
      { listener: 'public' },
      gateway('nginx', 'http'),
      /UnsupportedProtocol/,
      gateway(),
    ],
    ['gatewayClassUnknown', { found: 'nginx' }, gateway('ngnix'), /nginx/, gateway()],
  ]);
});

describe('MetalLB', () => {
  check([
    [
      'noAddressPool',
      {},
      `kubectl apply -f ${github}/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml; sleep 40; ${service('app: web', '80', 'type: LoadBalancer,')}`,
      /No resources/,
      `${metallb('L2Advertisement', '')}; ${metallb('IPAddressPool', 'addresses: [192.168.56.200/30]')}`,
    ],
    [
      'addressNotAdvertised',
      { ip: '192.168.56.200' },
      'kubectl delete l2advertisement web -n metallb-system',
      /No resources/,
      metallb('L2Advertisement', ''),
    ],
  ]);
});
