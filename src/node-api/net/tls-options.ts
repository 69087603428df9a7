/** Reads the TLS options of servers, requests and agents. */
import type { ClientTls } from '../../images/node/calls/network/protocol.ts';
import { notSimulated } from '../errors.ts';
import { toWireText } from './wire-text.ts';

type Pem = string | Uint8Array | readonly (string | Uint8Array)[];

export interface TlsOptions {
  readonly ca?: Pem;
  readonly cert?: Pem;
  readonly key?: Pem;
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
}

export const pemText = (pem: Pem | undefined): string =>
  pem
    ? [pem]
        .flat()
        .map((one) => toWireText(one))
        .join('\n')
    : '';

/** Throws if one of these options is set. */
export function refuseOptions(options: object, names: readonly string[]): void {
  for (const name of names)
    if (Reflect.get(options, name)) throw notSimulated(`The option ${name}`);
}

/** Names those of these options that are set in the console. The program runs without them. */
export function noteOptions(options: object, names: readonly string[]): void {
  for (const name of names) if (Reflect.get(options, name)) notSimulated(`The option ${name}`);
}

const missingTlsOptions = [
  'pfx',
  'crl',
  'secureContext',
  'checkServerIdentity',
  'requestCert',
  'SNICallback',
];

export function checkTlsOptions(options: TlsOptions): void {
  refuseOptions(options, missingTlsOptions);
  noteOptions(options, ['ciphers', 'minVersion', 'maxVersion', 'secureProtocol', 'passphrase']);
}

let hasWarned = false;

function verifiesByDefault(): boolean {
  if (process.env['NODE_TLS_REJECT_UNAUTHORIZED'] !== '0') return true;
  if (!hasWarned)
    process.emitWarning(
      "Setting the NODE_TLS_REJECT_UNAUTHORIZED environment variable to '0' makes TLS connections and HTTPS requests insecure by disabling certificate verification.",
    );
  hasWarned = true;
  return false;
}

export function clientTls(host: string, options: TlsOptions = {}): ClientTls {
  checkTlsOptions(options);
  return {
    ca: pemText(options.ca),
    cert: pemText(options.cert),
    key: pemText(options.key),
    servername: options.servername || host,
    verifies: options.rejectUnauthorized ?? verifiesByDefault(),
  };
}
