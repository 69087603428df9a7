/**
 * `kubeadm certs generate-csr`: creates keys and signing requests for an external CA. Follows
 * cmd/kubeadm/app/cmd/certs.go.
 */
import {
  derivePublicKey,
  encodeCertificateRequest,
  encodePrivateKey,
} from '../../../k8s/client/index.ts';
import { certificates } from '../phases/certificates.ts';
import { kubeconfigs, kubeconfigText } from '../phases/kubeconfigs.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';
import { privateKey } from './init-context.ts';
import { kubeconfigFolderOf } from './init-files.ts';
import { initContextOf } from './init.ts';

/** Writes the keys and requests. Throws instead of overwriting a file. */
export function generateRequests(call: KubeadmCall): void {
  const { cluster, machine } = initContextOf(call);
  const isThere = (...paths: string[]) => paths.some((path) => call.read(path) !== undefined);
  call.println(`generating keys and CSRs in ${cluster.certificatesDir}`);
  let key = '';
  for (const { file, subject, serves } of certificates.filter(({ authority }) => authority)) {
    const path = `${cluster.certificatesDir}/${file}`;
    if (isThere(`${path}.key`, `${path}.csr`))
      throw new KubeadmError(`file already exists: key or CSR ${path}`);
    key = privateKey(call);
    const { names = [], ips = [] } = serves?.(cluster, machine) ?? {};
    const request = {
      ...subject(machine, call.release),
      key: derivePublicKey(key),
      names: [...names, ...ips],
    };
    call.write(`${path}.key`, encodePrivateKey(key));
    call.write(`${path}.csr`, encodeCertificateRequest(request));
    call.println(`  ${file}`);
  }
  const folder = kubeconfigFolderOf(call);
  call.println(`generating keys and CSRs in ${folder}`);
  for (const spec of kubeconfigs) {
    const path = `${folder}/${spec.name}.conf`;
    if (isThere(path)) throw new KubeadmError(`file already exists: kube config: ${path}`);
    const issued = { privateKey: `${spec.name} ${key}` };
    // The signer adds both certificates.
    call.write(
      path,
      kubeconfigText(cluster, machine, spec, { authority: '-', issued }).replaceAll(
        /^ +\S*certificate\S*-data: .*\n/gm,
        '',
      ),
    );
    call.write(
      `${path}.csr`,
      encodeCertificateRequest({
        ...spec.subject(machine),
        key: derivePublicKey(issued.privateKey),
      }),
    );
    call.println(`  ${spec.name}.conf`);
  }
}
