/**
 * Checks who may approve and sign certificates for a signer, and forbids requests for
 * system:masters. Follows plugin/pkg/admission/certificates (approval, signing, subjectrestriction,
 * util.go).
 *
 * Simplified (Certificates and TLS): When it admits a CertificateSigningRequest, the API server
 * reads only the organizations in the subject.
 */
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { CertificateSigningRequest } from '../../../api/types.gen.ts';
import { organizationsOfRequest } from '../../client/certificate-request.ts';
import { isAllowed } from '../authorization.ts';
import type { RequestContext } from '../request-context.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { forbid } from './forbid.ts';

const clientSigner = 'kubernetes.io/kube-apiserver-client';
const masters = 'system:masters';

export const certificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  handles: (attributes) => isCsrOperation(attributes, 'UPDATE', 'approval'),
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    checkSigner(attributes, 'approve', 'approve');
  },
};

export const certificateSigning: AdmissionPlugin = {
  name: 'CertificateSigning',
  handles: (attributes) => isCsrOperation(attributes, 'UPDATE', 'status'),
  // oxlint-disable-next-line require-yield -- as above
  *validate(attributes) {
    const before = (attributes.previous as CertificateSigningRequest).status;
    const after = (attributes.object as CertificateSigningRequest).status;
    const isSame =
      before?.certificate === after?.certificate &&
      isDeepEqual(before?.conditions ?? [], after?.conditions ?? []);
    if (!isSame) checkSigner(attributes, 'sign', 'sign');
  },
};

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  handles: (attributes) => isCsrOperation(attributes, 'CREATE', ''),
  // oxlint-disable-next-line require-yield -- as above
  *validate(attributes) {
    const { spec } = attributes.object as CertificateSigningRequest;
    if (spec.signerName !== clientSigner) return;
    const text = decodeBase64(spec.request) ?? '';
    if (!organizationsOfRequest(text).includes(masters)) return;
    forbid(attributes, `use of ${clientSigner} signer with ${masters} group is not allowed`);
  },
};

const isCsrOperation = (
  { operation, resource: { kind }, context }: AdmissionAttributes,
  wanted: AdmissionAttributes['operation'],
  subresource: string,
): boolean =>
  operation === wanted &&
  kind.kind === 'CertificateSigningRequest' &&
  context.route.subresource === subresource;

/** Requires permission for this signer, or for all signers of its domain. */
function checkSigner(attributes: AdmissionAttributes, verb: string, doing: string): void {
  const { signerName = '' } = (attributes.previous as CertificateSigningRequest).spec;
  const domain = signerName.split('/')[0] ?? '';
  if (
    maySign(attributes.context, verb, signerName) ||
    maySign(attributes.context, verb, `${domain}/*`)
  )
    return;
  forbid(
    attributes,
    `user not permitted to ${doing} requests with signerName ${goQuote(signerName)}`,
  );
}

const maySign = (context: RequestContext, verb: string, name: string): boolean =>
  isAllowed(context, {
    verb,
    group: 'certificates.k8s.io',
    resource: 'signers',
    subresource: '',
    namespace: '',
    name,
    path: undefined,
  });
