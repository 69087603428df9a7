/** Builds the `kubeadm join` command, with the hash of the CA to trust. */
import { sha256 } from '../../../lib/hashes/sha256.ts';
import { decodeCertificate, publicKeyOf } from '../../../k8s/client/index.ts';
import {
  type ClusterConfiguration,
  type ControlPlaneMachine,
  serverUrlOf,
} from '../configuration.ts';
import type { KubeadmCall } from './call.ts';

/**
 * Returns `sha256:…` of a CA certificate's public key, like the documentation's `openssl` pipeline.
 */
export function caHash(text: string): string {
  const certificate = decodeCertificate(text);
  const digest = certificate === undefined ? [] : [...sha256(publicKeyOf(certificate))];
  return `sha256:${digest.map((word) => word.toString(16).padStart(8, '0')).join('')}`;
}

/** Returns the join command on two lines, as `init` prints it, and on one. */
// oxlint-disable-next-line max-params -- all four are parts of the command
export function joinCommand(
  call: KubeadmCall,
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
