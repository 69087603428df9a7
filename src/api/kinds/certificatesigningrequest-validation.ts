/**
 * Follows pkg/apis/certificates/validation/validation.go. The contents of the request (ASN.1,
 * signature) and of the certificate are not checked.
 */
import { bytesOf } from '../../kernel/bytes.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import { goQuote, type GoText } from '../../lib/go/text.ts';
import { forbidden, invalid } from '../field.ts';
import type { WriteContext } from '../kind.ts';
import { isDnsLabel, isDnsSubdomain, type Rule } from '../names.ts';
import type {
  CertificateSigningRequestCondition,
  CertificateSigningRequest as Request,
} from '../types.gen.ts';
import { collectErrors, type Findings } from '../validation/findings.ts';
import { conditionsOf, decisions, isSameConditions } from './certificatesigningrequest-strategy.ts';
import type { Errors } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import {
  all,
  type Check,
  each,
  errorsOf,
  fields,
  first,
  rule,
  when,
  withContext,
} from './rule-table.ts';
import { among, format, invalidIf, maxLength, nonEmpty, oneOf, unique } from './value-rules.ts';

const usages: readonly string[] = [
  'any',
  'cert sign',
  'client auth',
  'code signing',
  'content commitment',
  'crl sign',
  'data encipherment',
  'decipher only',
  'digital signature',
  'email protection',
  'encipher only',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'key agreement',
  'key encipherment',
  'microsoft sgc',
  'netscape sgc',
  'ocsp signing',
  's/mime',
  'server auth',
  'signing',
  'timestamping',
];

const metadataProblems = validateMetadata<Request>({ namespaced: false, name: () => [] });

export function validateRequest(
  next: Request,
  previous: Request | undefined,
  subresource: '' | 'status',
  context?: WriteContext,
): Errors {
  return collectErrors([
    metadataProblems(next, previous, subresource),
    errorsOf(signingRequest, next, undefined),
    previous && forbiddenChanges(next, previous, context?.subresource ?? ''),
  ]);
}

const goBytes = (text: string): GoText => ({
  goText:
    text === ''
      ? '[]byte(nil)'
      : `[]byte{${Array.from(bytesOf(text), (byte) => `0x${byte.toString(16)}`).join(', ')}}`,
  toJson: () => encodeBase64(text) || null,
});

const pemRequest = rule<string>((encoded = '', path) => {
  const text = decodeBase64(encoded) ?? '';
  const header = '-----BEGIN CERTIFICATE REQUEST-----';
  const start = text.indexOf(header);
  const isFramed =
    start >= 0 && text.includes('-----END CERTIFICATE REQUEST-----', start + header.length);
  return !isFramed && invalid(path, goBytes(text), 'PEM block type must be CERTIFICATE REQUEST');
});

/** Reports the first dot-separated part that breaks a name rule. */
const dottedParts = (messagesOf: Rule): Check<string> =>
  format((text) => {
    const part = text.split('.').find((one) => messagesOf(one).length > 0);
    return part === undefined
      ? []
      : messagesOf(part).map((message) => `validating label ${goQuote(part)}: ${message}`);
  });

/** Checks one side of `DOMAIN/PATH`. */
const side =
  (index: 0 | 1, check: Check<string>): Check<string> =>
  (errors, name, path, owner, scope) =>
    check(errors, name.split('/')[index]!, path, owner, scope);

const signerName = first<string>(
  nonEmpty(),
  invalidIf(
    (name) => name === 'kubernetes.io/legacy-unknown',
    'the legacy signerName is not allowed via this API version',
  ),
  invalidIf(
    (name) => name.split('/').length !== 2,
    "must be a fully qualified domain and path of the form 'example.com/signer-name'",
  ),
  all(
    side(
      0,
      all(
        maxLength(253),
        dottedParts(isDnsLabel),
        invalidIf(
          (domain) => !domain.includes('.'),
          'should be a domain with at least two segments separated by dots',
        ),
      ),
    ),
    side(1, dottedParts(isDnsSubdomain)),
    maxLength(571),
  ),
);

type Condition = CertificateSigningRequestCondition;

/** The condition types that are always true and cannot be removed. */
const finalTypes: readonly string[] = [...decisions, 'Failed'];

/** Maps each decision to the index of the first condition with the opposite one, or -1. */
const indexOpposites = (conditions: readonly Condition[]): Map<string, number> =>
  new Map([
    ['Approved', conditions.findIndex(({ type }) => type === 'Denied')],
    ['Denied', conditions.findIndex(({ type }) => type === 'Approved')],
  ]);

const condition = fields<Condition, Map<string, number>>(
  {
    type: nonEmpty(),
    status: first(
      when((_, { type }) => finalTypes.includes(type), oneOf('True')),
      oneOf('False', 'True', 'Unknown'),
    ),
  },
  {
    type: [
      invalidIf((type, _, { context, index }) => {
        const opposite = context.get(type) ?? -1;
        return opposite >= 0 && opposite < index;
      }, 'Approved and Denied conditions are mutually exclusive'),
      unique(),
    ],
  },
);

const signingRequest = fields<Request>({
  spec: fields<Request['spec']>({
    request: pemRequest,
    usages: [nonEmpty(), each(among(...usages)), each(unique())],
    signerName,
    'expirationSeconds?': invalidIf(
      (seconds) => seconds < 600,
      'may not specify a duration less than 600 seconds (10 minutes)',
    ),
  }),
  status: fields<Request['status']>({
    'conditions?': withContext<readonly Condition[], unknown, Map<string, number>>(
      indexOpposites,
      each(condition),
    ),
  }),
});

/** Classifies what an update does to the conditions of one type. */
function changeOf(next: Request, previous: Request, type: string): string | undefined {
  const [after = [], before = []] = [next, previous].map((request) =>
    conditionsOf(request).filter((one) => one.type === type),
  );
  if (after.length !== before.length) return after.length > before.length ? 'add' : 'remove';
  return isSameConditions(after, before) ? undefined : 'modify';
}

function forbiddenChanges(next: Request, previous: Request, subresource: string): Findings {
  const refuse = (verbs: readonly string[], types: readonly string[]): Findings =>
    types.map((type) => {
      const verb = changeOf(next, previous, type) ?? '';
      return (
        verbs.includes(verb) &&
        forbidden('status.conditions', `updates may not ${verb} a condition of type "${type}"`)
      );
    });
  const issued = previous.status?.certificate ?? '';
  return [
    refuse(['remove'], finalTypes),
    subresource !== 'approval' && refuse(['add', 'modify'], decisions),
    issued !== (next.status?.certificate ?? '') &&
      (subresource === 'status'
        ? issued !== '' &&
          forbidden('status.certificate', 'updates may not modify existing certificate content')
        : forbidden('status.certificate', 'updates may not set certificate content')),
  ];
}
