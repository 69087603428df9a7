/** Close-ups of things that the lessons do not do. Each is also laid out in every room and language. */
import { describe, expect, test } from 'vitest';
import { messages } from '../../src/app/locales/en/picture-words.ts';
import type { FormName } from '../../src/lesson/subject/subject.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { NetworkHarness } from './network-harness.ts';
import { printForm } from './print-form.ts';

const world = new NetworkHarness();
const print = (target: string, form: FormName, hidesCauses = false): Promise<string> =>
  world.print(target, { form, hidesCauses });
const create = (kind: string, name: string, spec: string, apiVersion = 'v1'): void =>
  world.apply(
    `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`,
  );

describe('a Pod', () => {
  test('that is static has the state of its containers on the node', async () => {
    expect(await print('Pod/etcd-control-plane', 'pod')).toMatch(/Running[^]*192.168.56.10/);
    expect(await print('Pod/etcd-control-plane', 'placement')).toContain('Running');
  });

  test('without a node has no running pause container', async () => {
    create('Pod', 'waits', 'nodeSelector: {a: b}, containers: [{name: c, image: nginx}]');
    expect(await print('Pod/waits', 'pod')).toContain('pause container not running');
  });

  test('that ran out of memory says so while its state does not', async () => {
    create(
      'Pod',
      'greedy',
      `containers: [{name: c, image: polinux/stress, resources: {limits: {memory: 50Mi}},
      command: [stress, --vm, "1", --vm-bytes, 250M]}]`,
    );
    world.advance(45_000);
    expect(await print('Pod/greedy', 'pod')).toMatch(/(Exited|CrashLoopBackOff), OOMKilled/);
    expect(await print('Pod/greedy', 'pod', true)).not.toContain('OOMKilled');
  });

  test('does not make the other nodes look empty', async () => {
    expect(await print('Pod/far', 'placement')).toContain('node worker-1, only other Pods');
  });

  test('is compared only with a selector for its namespace', async () => {
    world.run('kubectl get pods -n kube-system -l k8s-app=kube-dns');
    expect(await print('Pod/far', 'labels')).not.toContain('k8s-app');
    world.run('kubectl get pods -l run=client');
    expect(await print('Pod/far', 'labels')).toContain('selector run=client');
    expect(await print('Pod/etcd-control-plane', 'labels')).toContain('selector k8s-app=kube-dns');
  });
});

describe('a Service', () => {
  test('in a figure counts from the start of its step', async () => {
    world.run('kubectl label pod far place=far', 'kubectl expose pod far --port=80', 'sleep 2');
    const figure = async (since?: number): Promise<string> => {
      const subject = {
        form: 'service',
        of: ['svc/far -n shop'],
        fields: ['count'],
        path: 'request',
        since,
      } as const;
      return printPicture((await queryPicture(world.engine, { subject }))!.picture, messages);
    };
    const call = (): void => world.inClient('sh -c "wget -qO- far; wget -qO- far"');
    call();
    const since = world.engine.now;
    expect(await figure(since)).toMatch(/any Pod[^]*Pod far\n0/);
    call();
    expect(await figure(since)).toContain('Pod far\n2');
    expect(await figure()).toContain('Pod far\n4');
  });

  test('that was called last is the one of its Pod', async () => {
    expect(await print('Pod/far', 'service')).toContain('Service far');
  });

  test('names the port that a Pod lacks', async () => {
    create('Service', 'named', 'selector: {app: web}, ports: [{port: 80, targetPort: http}]');
    expect(await print('Service/named', 'service')).toContain('no port http');
  });

  test('says that its endpoints are on other nodes', async () => {
    create(
      'Service',
      'local',
      'internalTrafficPolicy: Local, selector: {place: far}, ports: [{port: 80}]',
    );
    world.advance(2_000);
    world.inClient('wget -T 1 local');
    expect(await print('Service/local', 'service')).toContain('no local endpoints');
  });

  test('that is deleted drops its earlier request', async () => {
    const uid = world.keyOf('Service/local');
    world.run('kubectl delete service local');
    expect(await print(uid, 'service')).not.toContain('sent a request');
  });

  test('gets the requests of its Ingress, although others select the same Pod', async () => {
    world.run(
      'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/baremetal/deploy.yaml',
      'sleep 70',
      'kubectl create ingress far --class=nginx --rule=/*=far:80',
      'sleep 10',
    );
    world.inClient('wget -qO- ingress-nginx-controller.ingress-nginx');
    expect(await print('Service/far', 'service')).toMatch(/ingress-nginx\S+ sent a request/);
    expect(await print('Service/ingress-nginx-controller', 'service')).toContain('answered');
  });
});

test('a lost reply does not rule out a NetworkPolicy, if there is one', async () => {
  const rule = 'FORWARD -p tcp --sport 80 -j DROP';
  const call = (): Promise<string> => {
    world.inClient('wget -T 1 -qO- far');
    return print('Pod/client', 'overlay');
  };
  world.run(`ssh worker-1 sudo iptables -I ${rule}`);
  expect(await call()).toContain('reply dropped at worker-1: firewall, FORWARD');
  create('NetworkPolicy', 'deny', 'podSelector: {}', 'networking.k8s.io/v1');
  expect(await call()).toContain('reply dropped at worker-1: firewall or NetworkPolicy');
  world.run(`ssh worker-1 sudo iptables -D ${rule}`);
});

describe('a Deployment', () => {
  const name = 'payment-gateway-reconciliation-worker';

  test('with long names keeps the values of its labels, and shows a failing init container', async () => {
    const labels =
      '{app.kubernetes.io/component: controller, app.kubernetes.io/instance: my-release}';
    create(
      'Deployment',
      name,
      `selector: {matchLabels: ${labels}}, template: {metadata: {labels: ${labels}},
      spec: {initContainers: [{name: i, image: "nginx:none"}], containers: [{name: c, image: nginx}]}}`,
      'apps/v1',
    );
    world.advance(20_000);
    expect(await print(`Deployment/${name}`, 'labels')).toMatch(
      /Pod payment-gateway-re…\w{5}, …\/component=controller ✓/,
    );
    expect(await print(`Deployment/${name}`, 'replicas')).toContain('1 Pod could not start');
  });

  test('that is deleted stays after the next action', async () => {
    const uid = world.keyOf(`Deployment/${name}`);
    world.run(
      `kubectl delete deploy ${name}`,
      'sleep 5',
      'kubectl create deploy api --image=nginx',
    );
    expect(await print(uid, 'replicas')).toContain(`The Deployment ${name} was deleted`);
  });

  test('shows a number that no controller has passed on', async () => {
    world.run(
      'sleep 5',
      'ssh control-plane sudo mv /etc/kubernetes/manifests/kube-controller-manager.yaml /tmp/',
      'sleep 25',
      'kubectl scale deploy api --replicas=3',
    );
    expect(await print('Deployment/api', 'replicas')).toMatch(
      /Deployment api wanted 3[^]*wanted, 1[^]*next: Deployment controller not running/,
    );
  });
});

describe('on a failed node', () => {
  test('a stopped kubelet watches nothing, and a killed container stays stopped', async () => {
    world.run('ssh worker-1 sudo systemctl stop kubelet');
    world.give({
      type: 'fault',
      fault: { do: 'kill-container', namespace: 'shop', pod: 'near', container: 'near' },
    });
    const picture = await print('Pod/near', 'pod');
    expect(picture).toContain('kubelet, on worker-1, not running');
    expect(picture).not.toContain('watches');
    expect(await print('Pod/near', 'placement')).toContain('Pod near, stopped');
  });

  test('a Pod runs on after a forced deletion, until the kubelet is back', async () => {
    const uid = world.keyOf('Pod/client');
    world.run('kubectl delete pod client --force', 'sleep 5');
    expect(await print(uid, 'pod')).toMatch(/Pod client deleted\n.*Running/);
    world.run('ssh worker-1 sudo systemctl start kubelet', 'sleep 60');
    expect(await print(uid, 'pod')).toMatch(/Pod client deleted\n.*stopped/);
  });

  test('a power cut is not a killed pause container', async () => {
    world.give({ type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } });
    expect(await print('Pod/far', 'pod')).not.toContain('killed');
  });
});

test('Calico’s longer addresses and its two veths fit a phone', async () => {
  const calico = new DiagramHarness('prepared');
  const on = (node: string): string => `--overrides='{"spec":{"nodeName":"${node}"}}'`;
  calico.run(
    'ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16',
    'mkdir -p .kube; scp control-plane:/etc/kubernetes/admin.conf .kube/config',
    'ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)',
    'kubectl apply -f https://docs.projectcalico.org/manifests/calico.yaml; sleep 60',
    `kubectl run client --image=nginx ${on('worker-1')}`,
    `kubectl run near --image=nginx ${on('worker-1')}`,
    `kubectl run far --image=nginx ${on('control-plane')}; sleep 30`,
  );
  for (const pod of ['near', 'far']) {
    calico.run(
      `kubectl exec client -- curl $(kubectl get pod ${pod} -o jsonpath='{.status.podIP}')`,
    );
    const picture = await printForm(calico, 'overlay', { of: ['Pod/client'], since: 0 });
    expect(picture).toContain(`It reached ${pod}.`);
    expect(picture).not.toContain('FLAW');
  }
});
