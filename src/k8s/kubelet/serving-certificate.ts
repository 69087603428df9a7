/**
 * The certificate of the kubelet's own API. By default the kubelet signs one itself. With
 * serverTLSBootstrap it requests one from the cluster's CA, and cannot serve TLS until someone
 * approves the request. Upstream: cmd/kubelet/app/server.go (InitializeTLS),
 * pkg/kubelet/certificate/kubelet.go.
 */
import type { Files, Process } from '../../host/index.ts';
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
} from '../../lib/x509/certificate.ts';
import {
  derivePublicKey,
  encodePrivateKey,
  keyPairProblem,
  namedKey,
} from '../../lib/x509/keys.ts';
import { yearMs } from '../../lib/x509/verify.ts';
import { credentialPaths } from '../client/kubelet-credentials.ts';
import type { ConfigValues } from './config-file.ts';
import type { NodeContext } from './context.ts';

const selfSigned = `${credentialPaths.folder}/kubelet`;

/** Returns the files of the serving certificate and key, or undefined if they are requested. */
function servingFilesOf(values: ConfigValues): readonly [string, string] | undefined {
  const certificate = (values.get('tlsCertFile') ?? '') as string;
  const key = (values.get('tlsPrivateKeyFile') ?? '') as string;
  if (values.get('serverTLSBootstrap') === true) return undefined;
  return certificate === '' && key === ''
    ? [`${selfSigned}.crt`, `${selfSigned}.key`]
    : [certificate, key];
}

/** Returns the serving certificate's file. Writes a self-signed pair if that is needed and missing. */
export function prepareServingCertificate(
  { files, site }: Process,
  nodeName: string,
  values: ConfigValues,
): string | undefined {
  const [certificate, key = ''] = servingFilesOf(values) ?? [];
  if (certificate !== `${selfSigned}.crt` || (files.stat(certificate) && files.stat(key)))
    return certificate;
  const seconds = Math.floor(site.clock / 1000);
  const notBefore = seconds * 1000 - 3_600_000;
  const issuer = `${nodeName}-ca@${seconds}`;
  const commonName = `${nodeName}@${seconds}`;
  const shared = {
    organizations: [],
    issuer,
    issuerKey: derivePublicKey(namedKey(issuer)),
    notBefore,
    notAfter: notBefore + yearMs,
  };
  const chain: Certificate[] = [
    { ...shared, commonName, key: derivePublicKey(namedKey(commonName)), names: [nodeName] },
    { ...shared, commonName: issuer, key: shared.issuerKey },
  ];
  files.makeDirectory(credentialPaths.folder);
  files.write(certificate, chain.map(encodeCertificate).join(''));
  files.write(key, encodePrivateKey(namedKey(commonName)), 0o600);
  return certificate;
}

/** Returns an error message if the configured certificate and key cannot be loaded. */
export function servingKeyPairProblem(files: Files, values: ConfigValues): string | undefined {
  const paths = servingFilesOf(values);
  if (paths === undefined) return undefined;
  const missing = paths.find((path) => files.read(path) === undefined);
  if (missing !== undefined) return `open ${missing}: no such file or directory`;
  return keyPairProblem(files.read(paths[0]) ?? '', files.read(paths[1]) ?? '');
}

/** Returns the certificate that the kubelet presents, if it has one. */
export function servingCertificateOf({ config, machine }: NodeContext): Certificate | undefined {
  return decodeCertificate(machine.files.read(config.tlsCertFile ?? credentialPaths.serving) ?? '');
}
