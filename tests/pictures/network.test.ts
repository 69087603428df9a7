/** The forms `dns`, `outside`, `routes`, `policy` and `traffic`, in one world. */
import { expect, test } from 'vitest';
import type { FormName } from '../../src/lesson/subject/subject.ts';
import { NetworkHarness } from './network-harness.ts';
import { printForm } from './print-form.ts';

const world = new NetworkHarness();
const github = 'https://raw.githubusercontent.com';
const exec = 'kubectl exec client -- ';

interface Case {
  readonly name: string;
  readonly form: FormName;
  readonly run: readonly string[];
  readonly of: readonly string[];
  readonly fields: readonly string[];
  readonly shows: RegExp;
}

const cases: readonly Case[] = [
  {
    name: 'the search domain that completed a name',
    form: 'dns',
    run: [`${exec}wget -qO- web.shop:8080`],
    of: ['Pod/client', 'Service/web'],
    fields: ['search', 'services'],
    shows:
      /web\.shop[^]*\.shop\.svc\.cluster\.local\W+✕ not found\W+\.svc\.cluster\.local\W+✓ 10\.[^]*2\. The first try found nothing/,
  },
  {
    name: 'that a node replaced the sender',
    form: 'outside',
    run: ['curl -s worker-2:30080'],
    of: ['Service/web', 'Pod/near', 'Pod/far'],
    fields: ['sender'],
    shows: /replaces the sender[^]*2\. worker-2 replaced the sender's address/,
  },
  {
    name: 'the rule that a request matched',
    form: 'routes',
    run: [
      `kubectl apply -f ${github}/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/baremetal/deploy.yaml`,
      'sleep 70; kubectl create ingress web --class=nginx --rule=/*=web:8080; sleep 10',
      `${exec}wget -qO- ingress-nginx-controller.ingress-nginx/index.html`,
    ],
    of: ['Service/web'],
    fields: ['received'],
    shows:
      /✓ 200[^]*Ingress web[^]*received\W+\/index.html[^]*2\. It matched the rule for \/\.\n3\. .*Service web/,
  },
  {
    name: 'the rule that the controller chose, also a pattern without a Service',
    form: 'routes',
    run: [
      `kubectl create ingress lost --class=nginx --rule='/old(/|$)*=gone:80' --annotation=nginx.ingress.kubernetes.io/use-regex=true --dry-run=client -o yaml | sed s/Prefix/ImplementationSpecific/ | kubectl apply -f -; sleep 10`,
      `${exec}wget -qO- ingress-nginx-controller.ingress-nginx/old/page`,
    ],
    of: ['Service/web', 'Ingress/lost'],
    fields: [],
    shows: /2\. It matched the rule for \/old\(\/\|\$\)\.\n3\. .*status 503/,
  },
  {
    name: 'a policy that nothing enforces',
    form: 'policy',
    run: [
      `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}' | kubectl apply -f -`,
    ],
    of: ['Pod/far', 'Pod/client', 'NetworkPolicy/deny'],
    fields: ['enforcer'],
    shows: /Ingress: allows nothing[^]*nothing enforces policies/,
  },
  {
    name: 'what the chains of an enforcer do with a connection',
    form: 'policy',
    run: [
      `kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`,
      'sleep 30',
    ],
    of: ['Pod/near', 'Pod/far', 'NetworkPolicy/deny'],
    fields: ['enforcer', 'verdict'],
    shows: /^(?=[^]*blocked)(?=[^]*enforced by kube-network-policies)/,
  },
  {
    name: 'that no chain is in the way any more',
    form: 'policy',
    run: ['kubectl delete networkpolicy deny', 'sleep 2'],
    of: ['Pod/near', 'Pod/far'],
    fields: ['verdict'],
    shows: /✓ allowed/,
  },
  {
    name: 'that CoreDNS refused a Corefile',
    form: 'dns',
    run: [
      'kubectl get cm coredns -n kube-system -o yaml | sed s/forward/froward/ | kubectl replace -f -',
      'sleep 130',
    ],
    of: ['Pod/client', 'Deployment/coredns', 'ConfigMap/coredns'],
    fields: ['corefile'],
    shows: /froward[^]*reload failed/,
  },
  {
    name: 'the requests of a load test',
    form: 'traffic',
    run: ['hey -n 20 -c 2 http://worker-1:30080'],
    of: ['Service/web'],
    fields: ['load-test', 'readiness'],
    shows: /hey -n 20 -c 2[^]*0 failed[^]*no readiness probe/,
  },
];

test.each(cases)('$form shows $name', async ({ form, run, of, fields, shows }) => {
  const since = world.engine.now;
  world.run(...run);
  const picture = await printForm(world, form, { of, fields, since });
  expect(picture).toMatch(shows);
  expect(picture).not.toContain('FLAW');
});
