/**
 * Renews certificates: the same subject and names, with a new key and validity period. Follows
 * cmd/kubeadm/app/phases/certs/renewal.
 */
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
  encodePrivateKey,
} from '../../../k8s/client/index.ts';
import type { ClusterConfiguration } from '../configuration.ts';
import { certificates, withKeyAndValidity } from '../phases/certificates.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import type { KubeadmCall } from './call.ts';
import { type InitContext, issueKeyAndValidity } from './init-context.ts';

/** A certificate in a file of its own, or in a kubeconfig. */
export interface Renewable {
  readonly name: string;
  readonly path: string;
  readonly purpose: string;
  /** The name of its CA, and the path of the CA's certificate. */
  readonly authority: string;
  readonly authorityPath: string;
}

/** Returns the renewable certificates, sorted by name. The kubelet renews its own. */
export function renewables({ certificatesDir }: ClusterConfiguration): readonly Renewable[] {
  const pathOf = (name: string) =>
    `${certificatesDir}/${certificates.find(({ phase }) => phase === name)?.file}.crt`;
  const users = {
    admin: 'the admin to use and for kubeadm itself',
    'super-admin': 'the super-admin',
    'controller-manager': 'the controller manager to use',
    scheduler: 'the scheduler manager to use',
  };
  return [
    ...certificates.flatMap(({ phase: name, authority, purpose }) =>
      authority === undefined ? [] : { name, path: pathOf(name), purpose, authority },
    ),
    ...Object.entries(users).map(([name, user]) => ({
      name: `${name}.conf`,
      path: kubeconfigPath(name),
      purpose: `certificate embedded in the kubeconfig file for ${user}`,
      authority: 'ca',
    })),
  ]
    .map((one) => ({ ...one, authorityPath: pathOf(one.authority) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

const embedded = /(client-certificate-data: )(\S+)/;

export function certificateIn(call: KubeadmCall, path: string): Certificate | undefined {
  const text = call.read(path) ?? '';
  return decodeCertificate(decodeBase64(embedded.exec(text)?.[2] ?? '') || text);
}

const keyPathOf = (path: string): string => path.replace(/crt$/, 'key');

/** Whether a CA is external, which means that its key is not on this machine. */
export const isExternalCa = (call: KubeadmCall, authorityPath: string): boolean =>
  call.read(keyPathOf(authorityPath)) === undefined;

/** Whether the cluster's main CA is external. */
export function hasExternalCa({ call, cluster }: Pick<InitContext, 'call' | 'cluster'>): boolean {
  const path = `${cluster.certificatesDir}/ca.crt`;
  return call.read(path) !== undefined && isExternalCa(call, path);
}

/** Renews a certificate if possible, and returns the outcome. */
export function renew(
  context: Pick<InitContext, 'call' | 'cluster'>,
  { path, authorityPath }: Renewable,
): 'renewed' | 'missing' | 'external' {
  const { call } = context;
  const old = certificateIn(call, path);
  if (old === undefined) return 'missing';
  if (isExternalCa(call, authorityPath)) return 'external';
  const issued = issueKeyAndValidity(context, authorityPath);
  const text = encodeCertificate(withKeyAndValidity(old, issued));
  const key = encodePrivateKey(issued.privateKey);
  if (path.endsWith('.conf')) {
    const renewed = (call.read(path) ?? '')
      .replace(embedded, `$1${encodeBase64(text)}`)
      .replace(/(client-key-data: )\S+/, `$1${encodeBase64(key)}`);
    call.write(path, renewed);
  } else {
    call.write(path, text, 0o644);
    call.write(keyPathOf(path), key);
  }
  return 'renewed';
}
