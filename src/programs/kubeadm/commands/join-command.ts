/** The words with which another machine joins, and the fingerprint of the CA that it shall trust. */
import { sha256 } from '../../../lib/sha256.ts';
import { decodeCertificate, publicKeyOf } from '../../../k8s/client/index.ts';
import {
  type ClusterConfiguration,
  type ControlPlaneMachine,
  serverUrlOf,
} from '../configuration.ts';
import type { Call } from './call.ts';

/** `sha256:…` of a CA certificate's public key: what the documentation's `openssl` pipeline gives. */
export function caHash(text: string): string {
  const certificate = decodeCertificate(text);
  const digest = certificate === undefined ? [] : [...sha256(publicKeyOf(certificate))];
  return `sha256:${digest.map((word) => word.toString(16).padStart(8, '0')).join('')}`;
}

/** On two lines, as `init` prints it, and on one. */
// oxlint-disable-next-line max-params -- who, where, with what
export function joinCommand(
  call: Call,
  cluster: ClusterConfiguration,
  machine: Omit<ControlPlaneMachine, 'node'>,
  token: string,
): { readonly lines: string; readonly line: string } {
  const endpoint = serverUrlOf(cluster, machine).replace('https://', '');
  const hash = caHash(call.read(`${cluster.certificatesDir}/ca.crt`) ?? '');
  const head = `kubeadm join ${endpoint} --token ${token}`;
  return {
    lines: `${head} \\\n\t--discovery-token-ca-cert-hash ${hash}`,
    line: `${head} --discovery-token-ca-cert-hash ${hash}`,
  };
}
