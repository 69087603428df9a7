/** The forms `trust` and `permissions`, in one world. */
import { describe, expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { type FormRequest, printForm } from './print-form.ts';

const cluster = new DiagramHarness();
type Case = readonly [name: string, lines: string[], Partial<FormRequest>, expected: RegExp];

function check(form: 'trust' | 'permissions', cases: readonly Case[]): void {
  test.each(cases)('%s', async (_, lines, request, expected) => {
    const since = cluster.engine.now;
    cluster.run(...lines, 'sleep 2');
    const printed = await printForm(cluster, form, { of: [], since, ...request });
    expect(printed).toMatch(expected);
    expect(printed).not.toMatch(/FLAW|BEGIN/);
  });
}

describe('trust', () => {
  const files = ['jane.key', 'jane.csr', 'jane.crt'];
  const issue = { of: ['CertificateSigningRequest/jane'], files, path: 'issue' };
  const login = { files: ['jane.key', 'jane.crt'], path: 'request', fields: ['authorization'] };
  check('trust', [
    [
      'follows a request to its CSR',
      [
        'openssl req -new -newkey rsa:2048 -nodes -keyout jane.key -out jane.csr -subj /CN=jane/O=dev',
        `echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: jane}, spec: {request: $(base64 -w0 jane.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | kubectl apply -f -`,
      ],
      issue,
      /jane.csr[^]*dev[^]*Pending[^]*no certificate yet/,
    ],
    [
      'shows that a self-signed certificate is refused',
      [
        'openssl req -x509 -new -key jane.key -out jane.crt -subj /CN=jane',
        'kubectl config set-credentials jane --client-key=jane.key --client-certificate=jane.crt',
        'kubectl get pods --user=jane',
      ],
      login,
      /401 Unauthorized[^]*not reached/,
    ],
    [
      'tells Forbidden from Unauthorized',
      [
        'kubectl certificate approve jane && sleep 1',
        "kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt",
        'kubectl get pods --user=jane',
      ],
      login,
      /CN → user[^]*jane[^]*403 Forbidden/,
    ],
    [
      'sorts a folder of certificates by their CA',
      [],
      { files: ['control-plane:/etc/kubernetes/pki'] },
      /ca.crt[^]*apiserver.crt/,
    ],
    [
      'leads from an Ingress to its TLS Secret',
      [
        'openssl req -x509 -newkey rsa:2048 -nodes -keyout a.key -out a.crt -subj /CN=shop -addext subjectAltName=DNS:shop.example.com',
        'kubectl create secret tls shop --cert=a.crt --key=a.key',
        "kubectl create ingress shop --rule='shop.example.com/*=shop:80,tls=shop'",
      ],
      { of: ['Secret/shop', 'Ingress/shop'] },
      /shop.example.com[^]*itself[^]*Ingress[^]*presents/,
    ],
  ]);
});

describe('permissions', () => {
  check('permissions', [
    [
      'shows a role that is not bound',
      ['kubectl create role reader --verb=list --resource=pods', 'kubectl get pods --user=jane'],
      { of: ['Role/reader'], user: 'jane' },
      /no RoleBinding[^]*Role reader[^]*Forbidden/,
    ],
    [
      'follows a group, and keeps the earlier verdict',
      ['kubectl create rolebinding dev --role=reader --group=dev', 'kubectl get pods --user=jane'],
      { user: 'jane' },
      /for the group dev[^]*Forbidden[^]*allowed/,
    ],
    [
      'shows a deleted binding',
      ['kubectl delete rolebinding dev'],
      { of: ['RoleBinding/dev'] },
      /Group[^]*dev[^]*deleted/,
    ],
    [
      'shows a Pod without a token',
      [
        `kubectl run quiet --image=nginx --overrides='{"spec":{"automountServiceAccountToken":false}}'`,
      ],
      { of: ['Pod/quiet'] },
      /no token[^]*ServiceAccount[^]*default/,
    ],
  ]);
});
