/** Sprig's functions for random values, passwords and certificates. */
import { type StepBudget, checkListLength } from '../../../kernel/limits.ts';
import type { SeededRandom } from '../../../kernel/random.ts';
import { textOf } from '../../../kernel/bytes.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { bcrypt, bcryptLetters } from '../../../lib/hashes/bcrypt.ts';
import { formatValue } from '../../../lib/go-template/format.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import { type FunctionTable, GoInt, GoStruct, type Value } from '../../../lib/go-template/value.ts';
import { decodeCertificate, encodeCertificate } from '../../../lib/x509/certificate.ts';
import { encodePrivateKey, publicKeyOfPrivateKey } from '../../../lib/x509/keys.ts';
import { signatureOf } from '../../../lib/x509/verify.ts';

const digits = '0123456789';
const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const printable = ` !"#$%&'()*+,-./:;<=>?@[\\]^_\`{|}~${digits}${letters}`;

/** Sprig uses the cost 10, which would stop the simulation for a noticeable time. */
const bcryptCost = 5;
/** The work of one hash, in the steps of a template. */
const bcryptSteps = 20_000;

const draw = (random: SeededRandom, alphabet: string, length: number): string =>
  Array.from(
    { length: checkListLength(length) },
    () => alphabet[random.below(alphabet.length)],
  ).join('');

export function randomFunctions(random: SeededRandom, budget: StepBudget): FunctionTable {
  const text = (alphabet: string) => fn('i', (length) => draw(random, alphabet, length));
  const hash = (password: string) => {
    budget.spend(bcryptSteps);
    return bcrypt(password, draw(random, bcryptLetters, 22), bcryptCost).replace('$2y$', '$2a$');
  };
  return {
    randAlphaNum: text(letters + digits),
    randAlpha: text(letters),
    randNumeric: text(digits),
    randAscii: text(printable),
    randBytes: fn('i', (length) =>
      encodeBase64(
        textOf(Uint8Array.from({ length: checkListLength(length) }, () => random.below(256))),
      ),
    ),
    randInt: fn('ii', (low, high) =>
      high > low ? new GoInt(low + random.below(high - low)) : fail('invalid argument to Intn'),
    ),
    shuffle: fn('s', (ordered) =>
      [...ordered]
        .map((char) => [random.next(), char] as const)
        .sort(([a], [b]) => a - b)
        .map(([, char]) => char)
        .join(''),
    ),
    uuidv4: fn('', () => random.uuid()),
    bcrypt: fn('s', hash),
    htpasswd: fn('ss', (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
  };
}

interface CertificateRequest {
  readonly name: string;
  readonly days: number;
  readonly ips?: readonly Value[];
  readonly hosts?: readonly Value[];
  /** The signer. Without one, the certificate signs itself. */
  readonly ca?: GoStruct;
  /** The private key. Without one, a new key is made. */
  readonly key?: string;
}

const certificateStruct = (Cert: string, Key: string): GoStruct =>
  new GoStruct({ name: 'sprig.certificate' }, { Cert, Key });

function subjectNames({ ips = [], hosts = [] }: CertificateRequest): string[] {
  const badIp = ips.find(
    (ip) => typeof ip !== 'string' || !/^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*:[\da-f:.]+)$/i.test(ip),
  );
  if (badIp !== undefined) fail(`error parsing ip: ${formatValue(badIp)}`);
  const badHost = hosts.find((host) => typeof host !== 'string');
  if (badHost !== undefined)
    fail(`error processing alternate dns name: ${formatValue(badHost)} is not a string`);
  return [...hosts, ...ips].map(formatValue);
}

/** The certificates are the simulated ones that every program in a world accepts. */
export function certificateFunctions(random: SeededRandom, now: number): FunctionTable {
  const newKey = () => encodePrivateKey(draw(random, '0123456789abcdef', 32));
  const issue = (request: CertificateRequest): GoStruct => {
    const { name, days, ca, key = newKey() } = request;
    const subject = {
      commonName: name,
      organizations: [],
      key: publicKeyOfPrivateKey(key) ?? fail('parsing private key: no PEM data in input'),
    };
    const signer = ca === undefined ? subject : decodeCertificate(formatValue(ca.fields['Cert']));
    const validity = { notBefore: now, notAfter: now + days * 86_400_000 };
    const names = subjectNames(request);
    return certificateStruct(
      encodeCertificate({ ...subject, ...signatureOf(signer), ...validity, names }),
      key,
    );
  };
  /* oxlint-disable max-params -- Sprig's signatures */
  return {
    genPrivateKey: fn('s', (type) =>
      ['', 'rsa', 'dsa', 'ecdsa', 'ed25519'].includes(type) ? newKey() : `Unknown type ${type}`,
    ),
    genCA: fn('si', (name, days) => issue({ name, days })),
    genCAWithKey: fn('sis', (name, days, key) => issue({ name, days, key })),
    genSelfSignedCert: fn('slli', (name, ips, hosts, days) => issue({ name, ips, hosts, days })),
    genSelfSignedCertWithKey: fn('sllis', (name, ips, hosts, days, key) =>
      issue({ name, ips, hosts, days, key }),
    ),
    genSignedCert: fn('sllic', (name, ips, hosts, days, ca) =>
      issue({ name, ips, hosts, days, ca }),
    ),
    genSignedCertWithKey: fn('sllics', (name, ips, hosts, days, ca, key) =>
      issue({ name, ips, hosts, days, ca, key }),
    ),
    buildCustomCert: fn('ss', (encodedCertificate, encodedKey) => {
      const certificate =
        decodeBase64(encodedCertificate) ?? fail('unable to decode base64 certificate');
      const key = decodeBase64(encodedKey) ?? fail('unable to decode base64 private key');
      if (decodeCertificate(certificate) === undefined) fail('unable to decode certificate');
      return certificateStruct(certificate, key);
    }),
  };
  /* oxlint-enable max-params */
}
