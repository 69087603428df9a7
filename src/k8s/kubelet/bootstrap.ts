/**
 * TLS bootstrap: a kubelet that nobody knows yet asks for its certificate with a token, waits until
 * the request is approved and signed, and from then on comes as `system:node:NAME`. Before that
 * certificate ends it asks for the next in the same way.
 * Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go, client-go/util/certificate.
 */
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import type { Process } from '../../host/index.ts';
import type { CertificateSigningRequest } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  ApiClient,
  type ApiRequest,
  type ApiResponse,
  certificateCredential,
  certificateFileOf,
  clientConfig,
  type Credential,
  credentialPaths,
  decodeCertificate,
  encodeCertificateRequest,
  kubeletKubeconfig,
  parseKubeconfig,
  releaseOf,
  placeholderKey,
  validityOf,
} from '../client/index.ts';
import type { Alarms } from './alarms.ts';
import { wait } from './task.ts';

/** Between two looks at what has become of the request. */
const lookMs = 1_000;

/** Asks until it has a certificate; then its kubeconfig is there. */
export function* bootstrap(process: Process, nodeName: string, alarms: Alarms): Coroutine {
  const { files } = process;
  const text = files.read(credentialPaths.bootstrap) ?? '';
  const config = parseKubeconfig(text);
  const found = clientConfig(config);
  if (found === undefined) return;
  const { server, credential, trust, url } = found;
  const client = new ApiClient(process, {
    server,
    credential,
    trust,
    userAgent: `kubelet/${releaseOf(process)}`,
  });
  yield* obtainCertificate(client, nodeName, alarms);
  const [cluster] = config.clusters.values();
  const authority = decodeBase64(cluster?.certificateAuthorityData ?? '') ?? '';
  files.write(credentialPaths.kubeconfig, kubeletKubeconfig(url, authority), 0o600);
  client.close();
}

/** Upstream draws it between 0.7 and 0.9. */
const shareOfLife = 0.8;
/** However short a certificate's life is, it is not renewed sooner. */
const leastUseMs = 10_000;

/** Renews the certificate whenever most of its life is over. */
export function* rotate(
  client: ApiClient,
  { nodeName, alarms }: { readonly nodeName: string; readonly alarms: Alarms },
  renewed: (credential: Credential | undefined) => void,
): Coroutine {
  const { files, site } = client.process;
  const current = () => files.read(credentialPaths.current) ?? '';
  for (
    let own = decodeCertificate(current());
    own !== undefined;
    own = decodeCertificate(current())
  ) {
    const { notBefore, notAfter } = validityOf(own, site);
    const dueAt = notBefore + shareOfLife * (notAfter - notBefore);
    yield* alarms.sleep(Math.max(leastUseMs, dueAt - site.clock), 'rotation');
    yield* obtainCertificate(client, nodeName, alarms);
    renewed(certificateCredential(current()));
  }
}

/** Posts a request, and makes what is signed the current certificate. */
function* obtainCertificate(client: ApiClient, nodeName: string, alarms: Alarms): Coroutine {
  const { files, site } = client.process;
  const ask = (request: ApiRequest): Coroutine<ApiResponse> =>
    wait<ApiResponse>((done) => void client.request(request, done));
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const request = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: {
      request: encodeBase64(
        encodeCertificateRequest({
          commonName: `system:node:${nodeName}`,
          organizations: ['system:nodes'],
        }),
      ),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    },
  };
  let name: string | undefined;
  for (;;) {
    if (name === undefined) {
      const made = yield* ask({
        method: 'POST',
        path,
        headers: { 'content-type': 'application/json' },
        body: request,
        because: ['{} asks for its certificate', nodeName],
      });
      if (made.status === 201) {
        name = (made.body as unknown as CertificateSigningRequest).metadata.name;
      }
    } else {
      const { status, body } = yield* ask({ method: 'GET', path: `${path}/${name}` });
      const { certificate } = (body as unknown as CertificateSigningRequest).status ?? {};
      if (status === 404) name = undefined;
      else if (certificate !== undefined) {
        const file = certificateFileOf(site.clock);
        files.makeDirectory(credentialPaths.folder);
        files.write(file, (decodeBase64(certificate) ?? '') + placeholderKey, 0o600);
        files.link(credentialPaths.current, file);
        return;
      }
    }
    yield* alarms.sleep(lookMs, 'certificate');
  }
}
