/**
 * TLS bootstrap: a new kubelet uses a token to request a certificate, waits until the request is
 * approved and signed, and then authenticates as `system:node:NAME`. It renews the certificate in
 * the same way before it expires. Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go,
 * client-go/util/certificate.
 */
import { hexIdFrom } from '../../host/machine-id.ts';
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
  derivePublicKey,
  encodePrivateKey,
  validityOf,
} from '../client/index.ts';
import type { DaemonTimers } from './daemon-timers.ts';
import { waitFor } from './task.ts';

/** The interval at which the CertificateSigningRequest is polled. */
const pollMs = 1_000;

/** Obtains a certificate, retrying as needed, and writes the kubelet's kubeconfig. */
export function* bootstrapKubeconfig(
  process: Process,
  nodeName: string,
  timers: DaemonTimers,
): Coroutine {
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
  yield* obtainCertificate(client, nodeName, timers);
  const [cluster] = config.clusters.values();
  const authority = decodeBase64(cluster?.certificateAuthorityData ?? '') ?? '';
  files.write(credentialPaths.kubeconfig, kubeletKubeconfig(url, authority), 0o600);
  client.close();
}

/** The fraction of its lifetime at which a certificate is renewed. Upstream: random, 0.7 to 0.9. */
const renewalFraction = 0.8;
/** The minimum time before a renewal, however short the certificate's lifetime is. */
const minRenewalDelayMs = 10_000;

/** Renews the certificate whenever most of its lifetime has passed. */
export function* rotateCertificates(
  client: ApiClient,
  { nodeName, timers }: { readonly nodeName: string; readonly timers: DaemonTimers },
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
    const dueAt = notBefore + renewalFraction * (notAfter - notBefore);
    yield* timers.sleep(Math.max(minRenewalDelayMs, dueAt - site.clock), 'rotation');
    yield* obtainCertificate(client, nodeName, timers);
    renewed(certificateCredential(current()));
  }
}

/** Creates a CertificateSigningRequest and installs the signed certificate. */
function* obtainCertificate(client: ApiClient, nodeName: string, timers: DaemonTimers): Coroutine {
  const { files, site } = client.process;
  const send = (request: ApiRequest): Coroutine<ApiResponse> =>
    waitFor<ApiResponse>((done) => void client.request(request, done));
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const privateKey = hexIdFrom(`${nodeName} ${site.clock}`);
  const request = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: {
      request: encodeBase64(
        encodeCertificateRequest({
          commonName: `system:node:${nodeName}`,
          organizations: ['system:nodes'],
          key: derivePublicKey(privateKey),
        }),
      ),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    },
  };
  let name: string | undefined;
  for (;;) {
    if (name === undefined) {
      const made = yield* send({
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
      const { status, body } = yield* send({ method: 'GET', path: `${path}/${name}` });
      const { certificate } = (body as unknown as CertificateSigningRequest).status ?? {};
      if (status === 404) name = undefined;
      else if (certificate !== undefined) {
        const file = certificateFileOf(site.clock);
        files.makeDirectory(credentialPaths.folder);
        files.write(file, (decodeBase64(certificate) ?? '') + encodePrivateKey(privateKey), 0o600);
        files.link(credentialPaths.current, file);
        return;
      }
    }
    yield* timers.sleep(pollMs, 'certificate');
  }
}
