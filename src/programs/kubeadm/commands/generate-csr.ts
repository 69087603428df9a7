/**
 * `kubeadm certs generate-csr`: keys, and requests for an authority whose key is not on this machine.
 * Simplified: a request has its subject and no other names. Follows cmd/kubeadm/app/cmd/certs.go.
 */
import { encodeCertificateRequest } from '../../../k8s/client/index.ts';
import { certificates, keyFile } from '../phases/certificates.ts';
import { kubeconfigs, kubeconfigText } from '../phases/kubeconfigs.ts';
import { type Call, Refusal } from './call.ts';
import { privateKey } from './init-context.ts';
import { kubeconfigFolderOf } from './init-files.ts';
import { initContextOf } from './init.ts';

/** Nothing that is there is written over. */
export function generateRequests(call: Call): void {
  const { cluster, machine } = initContextOf(call);
  const isThere = (...paths: string[]) => paths.some((path) => call.read(path) !== undefined);
  call.say(`generating keys and CSRs in ${cluster.certificatesDir}`);
  for (const { file, subject } of certificates.filter(({ authority }) => authority)) {
    const path = `${cluster.certificatesDir}/${file}`;
    if (isThere(`${path}.key`, `${path}.csr`))
      throw new Refusal(`file already exists: key or CSR ${path}`);
    call.write(`${path}.key`, keyFile('RSA PRIVATE', privateKey(call)));
    call.write(`${path}.csr`, encodeCertificateRequest(subject(machine)));
    call.say(`  ${file}`);
  }
  const folder = kubeconfigFolderOf(call);
  call.say(`generating keys and CSRs in ${folder}`);
  for (const spec of kubeconfigs) {
    const path = `${folder}/${spec.name}.conf`;
    if (isThere(path)) throw new Refusal(`file already exists: kube config: ${path}`);
    // Who signs puts both certificates in.
    call.write(
      path,
      kubeconfigText(cluster, machine, spec).replaceAll(/^ +\S*certificate\S*-data: .*\n/gm, ''),
    );
    call.write(`${path}.csr`, encodeCertificateRequest(spec.subject(machine)));
    call.say(`  ${spec.name}.conf`);
  }
}
