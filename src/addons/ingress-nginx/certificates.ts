/**
 * Writes the certificates of TLS Secrets to files, and chooses one for each host. Upstream:
 * internal/ingress/controller/controller.go (createServers), store/backend_ssl.go.
 */
import { matchesHost } from '../../images/nginx/server.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { decodeCertificate, encodeCertificate } from '../../lib/x509/certificate.ts';
import {
  derivePublicKey,
  encodePrivateKey,
  keyPairProblem,
  namedKey,
} from '../../lib/x509/keys.ts';
import type { ParsedIngress } from './annotations.ts';
import type { ControllerParts } from './store.ts';

const directory = '/etc/ingress-controller/ssl';
const fakeCertificate = `${directory}/default-fake-certificate.pem`;

export function writeFakeCertificate({ process: { files } }: ControllerParts): void {
  const commonName = 'Kubernetes Ingress Controller Fake Certificate';
  const key = derivePublicKey(namedKey('ingress'));
  const subject = { commonName, organizations: ['Acme Co'], names: ['ingress.local'], key };
  files.makeDirectory(directory);
  files.write(
    fakeCertificate,
    encodeCertificate({ ...subject, issuer: commonName, issuerKey: key }) +
      encodePrivateKey(namedKey('ingress')),
  );
}

/** Returns the file of the certificate that Ingresses give a host, or else of the default one. */
export function certificateFile(
  parts: ControllerParts,
  host: string,
  ingresses: readonly ParsedIngress[],
): string {
  const { flags, warn } = parts;
  for (const { ingress } of ingresses) {
    const { tls = [] } = ingress.spec;
    const listed = tls.find(({ hosts }) => hosts?.includes(host));
    // If no entry lists the host, any certificate that is valid for it will do.
    for (const { secretName } of listed ? [listed] : tls) {
      if (!secretName) continue;
      const key = `${ingress.metadata.namespace}/${secretName}`;
      const loaded = loadCertificate(parts, key);
      if (loaded?.names.some((name) => matchesHost(name, host))) return loaded.file;
      if (loaded === undefined || listed === undefined) continue;
      warn(
        'controller.go:1475',
        `SSL certificate "${key}" does not contain a Common Name or Subject Alternative Name for server "${host}": ` +
          `x509: certificate is valid for ${loaded.names.join(', ')}, not ${host}`,
      );
      warn('controller.go:1476', 'Using default certificate');
    }
  }
  const key = flags.get('default-ssl-certificate');
  return (key && loadCertificate(parts, key)?.file) || fakeCertificate;
}

function loadCertificate(
  { process, informers, warn }: ControllerParts,
  key: string,
): { readonly file: string; readonly names: readonly string[] } | undefined {
  const { data } = informers.of('Secret').store.get(key) ?? {};
  const [text = '', privateKey = ''] = ['tls.crt', 'tls.key'].map((name) =>
    decodeBase64(data?.[name] ?? ''),
  );
  const problem = keyPairProblem(text, privateKey);
  const certificate = decodeCertificate(text);
  if (data !== undefined && problem !== undefined)
    warn(
      'backend_ssl.go:47',
      `Error obtaining X.509 certificate: unexpected error creating SSL Cert: certificate and private key does not have a matching public key: ${problem}`,
    );
  if (problem !== undefined || certificate === undefined) {
    warn(
      'controller.go:1455',
      `Error getting SSL certificate "${key}": local SSL certificate ${key} was not found. Using default certificate`,
    );
    return undefined;
  }
  const file = `${directory}/${key.replace('/', '-')}.pem`;
  process.files.write(file, `${text}\n${privateKey}`);
  return { file, names: certificate.names ?? [certificate.commonName] };
}
