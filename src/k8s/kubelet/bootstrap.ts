/**
 * TLS bootstrap: a new kubelet uses a token to request a certificate, waits until the request is
 * approved and signed, and then authenticates as `system:node:NAME`. It renews the certificate in
 * the same way before it expires. Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go,
 * client-go/util/certificate.
 *
 * Simplified (kubeadm): After `kubeadm init`, the first node's kubelet keeps the client certificate
 * that kubeadm gave it. A real one replaces it at once, so `kubectl get csr` shows one request.
 */
import { hexIdFrom } from '../../host/kernel-facts/machine-id.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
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
import type { BootstrapPaths } from './client-config.ts';
import type { PodContext } from './context.ts';
import type { DaemonTimers } from './daemon-timers.ts';
import { hostIpOf } from './node-status.ts';
import { waitFor } from './task.ts';

/** The interval at which the CertificateSigningRequest is polled. */
const pollMs = 1_000;
/** How long a request may stay unsigned before the kubelet makes a new one. */
const requestTimeoutMs = 900_000;
const deniedRetryMs = 30_000;

interface Requester {
  readonly nodeName: string;
  readonly timers: DaemonTimers;
  /** The node's names and addresses, for a serving certificate. Undefined for a client one. */
  readonly names?: readonly string[];
}

/** Obtains a certificate, retrying as needed, and writes the kubelet's kubeconfig. */
export function* bootstrapKubeconfig(
  process: Process,
  paths: BootstrapPaths,
  requester: Requester,
): Coroutine {
  const { files } = process;
  const config = parseKubeconfig(files.read(paths.bootstrap) ?? '', (file) => files.read(file));
  const found = clientConfig(config);
  if (found === undefined) return;
  const { server, credential, trust, url } = found;
  const client = new ApiClient(process, {
    server,
    credential,
    trust,
    userAgent: `kubelet/${releaseOf(process)}`,
  });
  yield* obtainCertificate(client, requester);
  const [cluster] = config.clusters.values();
  const authority = decodeBase64(cluster?.certificateAuthorityData ?? '') ?? '';
  files.write(paths.kubeconfig, kubeletKubeconfig(url, authority), 0o600);
  client.close();
}

/** The fraction of its lifetime at which a certificate is renewed. Upstream: random, 0.7 to 0.9. */
const renewalFraction = 0.8;
/** The minimum time before a renewal, however short the certificate's lifetime is. */
const minRenewalDelayMs = 10_000;

const currentFileOf = ({ names }: Requester): string =>
  names === undefined ? credentialPaths.current : credentialPaths.serving;

/** Keeps the client certificate and the serving certificate valid, if the kubelet is to do so. */
export function startCertificateRotation(
  kubelet: PodContext & { useCredential(credential: Credential | undefined): void },
  client: ApiClient,
): void {
  const { config, timers } = kubelet;
  const { nodeName } = config;
  if (config.rotatesCertificates) {
    const renewed = (next: Credential | undefined) => kubelet.useCredential(next);
    kubelet.run(rotateCertificates(client, { nodeName, timers }, renewed), () => undefined);
  }
  if (config.tlsCertFile === undefined) {
    const names = [nodeName, hostIpOf(kubelet)];
    kubelet.run(rotateCertificates(client, { nodeName, timers, names }), () => undefined);
  }
}

/** Requests a certificate if there is none, and renews it when most of its lifetime has passed. */
function* rotateCertificates(
  client: ApiClient,
  requester: Requester,
  renewed?: (credential: Credential | undefined) => void,
): Coroutine {
  const { files, site } = client.process;
  const current = () => files.read(currentFileOf(requester)) ?? '';
  for (;;) {
    const own = decodeCertificate(current());
    if (own !== undefined && (requester.names ?? []).every((name) => own.names?.includes(name))) {
      const { notBefore, notAfter } = validityOf(own, site);
      const dueAt = notBefore + renewalFraction * (notAfter - notBefore);
      yield* requester.timers.sleep(Math.max(minRenewalDelayMs, dueAt - site.clock), 'rotation');
    } else if (requester.names === undefined) {
      // This leaves `kubeadm init` the time to install the first certificate itself.
      yield* requester.timers.sleep(minRenewalDelayMs, 'rotation');
    }
    yield* obtainCertificate(client, requester);
    renewed?.(certificateCredential(current()));
    // A signer may return something that is not a usable certificate.
    yield* requester.timers.sleep(minRenewalDelayMs, 'rotation');
  }
}

/** Creates a CertificateSigningRequest and installs the signed certificate. */
function* obtainCertificate(client: ApiClient, requester: Requester): Coroutine {
  const { nodeName, timers, names } = requester;
  const { files, site } = client.process;
  const send = (request: ApiRequest): Coroutine<ApiResponse> =>
    waitFor<ApiResponse>((done) => void client.request(request, done));
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const privateKey = hexIdFrom(`${nodeName} ${site.clock}${names?.join() ?? ''}`);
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
          ...(names && { names }),
        }),
      ),
      signerName: `kubernetes.io/${names ? 'kubelet-serving' : 'kube-apiserver-client-kubelet'}`,
      usages: ['digital signature', names ? 'server auth' : 'client auth'],
    },
  };
  let name: string | undefined;
  let deadline = 0;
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
        deadline = site.now + requestTimeoutMs;
        name = (made.body as unknown as CertificateSigningRequest).metadata.name;
      }
    } else {
      const { status, body } = yield* send({ method: 'GET', path: `${path}/${name}` });
      const { certificate, conditions = [] } =
        (body as unknown as CertificateSigningRequest).status ?? {};
      if (conditions.some(({ type }) => type === 'Denied' || type === 'Failed')) {
        name = undefined;
        yield* timers.sleep(deniedRetryMs, 'certificate');
      } else if (status === 404 || (certificate === undefined && site.now > deadline))
        name = undefined;
      else if (certificate !== undefined) {
        const file = certificateFileOf(site.clock, names ? 'server' : 'client');
        files.makeDirectory(credentialPaths.folder);
        files.write(file, (decodeBase64(certificate) ?? '') + encodePrivateKey(privateKey), 0o600);
        files.link(currentFileOf(requester), file);
        return;
      }
    }
    yield* timers.sleep(pollMs, 'certificate');
  }
}
