/**
 * The CertificateSigningRequest controllers: they approve kubelets' requests automatically, sign
 * approved requests and delete old ones. Upstream: pkg/controller/certificates
 * (approver/sarapprove.go, signer/signer.go, cleaner/cleaner.go).
 */
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import type { CertificateSigningRequest } from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import {
  backdateMs,
  decodeCertificate,
  defineController,
  encodeCertificate,
  enqueueSelf,
  type ReconcileResult,
  type Resource,
  nothingToDo,
  signatureOf,
  type ReconcileView,
  type ApiWrite,
  type Reason,
} from '../../client/index.ts';
import type { ControllerManagerOptions } from '../options.ts';
import {
  csrConditionOf,
  hasTrueCondition,
  kubeletClientProblem,
  kubeletServingProblem,
  csrSubjectOf,
} from './request.ts';

type Request = CertificateSigningRequest;

type Signer = Pick<ControllerManagerOptions, 'signingCa' | 'signingDurationMs'>;

const watches = { CertificateSigningRequest: enqueueSelf };
const hourMs = 3_600_000;

export const csrSigning = (signer: Signer) =>
  defineController({
    name: 'certificate-controller',
    watches,
    reconcile: (view, name) => sign(view, name, signer),
  });
export const csrApproving = defineController({
  name: 'certificate-controller',
  watches,
  reconcile: approve,
});
export const csrCleaner = defineController({
  name: 'certificate-controller',
  watches,
  workers: 1,
  reconcile: clean,
});

const updateStatus = (
  request: Request,
  subresource: string,
  status: object,
  because: Reason,
): ApiWrite => ({
  verb: 'update',
  kind: 'CertificateSigningRequest',
  key: request.metadata.name,
  subresource,
  body: { ...request, status: { ...request.status, ...status } },
  because,
});

const prefix = 'kubernetes.io/';
type Check = (request: Request) => string | undefined;
const acceptAll: Check = () => undefined;

/** The controller manager's signers, each with its validation of a request. */
const signers: Readonly<Record<string, Check>> = {
  [`${prefix}kubelet-serving`]: kubeletServingProblem,
  [`${prefix}kube-apiserver-client-kubelet`]: kubeletClientProblem,
  [`${prefix}kube-apiserver-client`]: acceptAll,
  [`${prefix}legacy-unknown`]: acceptAll,
};

const clientOnly = new Set(['digital signature', 'key encipherment', 'client auth', 'signing']);

function sign(
  view: ReconcileView,
  name: string,
  { signingCa, signingDurationMs }: Signer,
): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined || request.status?.certificate) return nothingToDo;
  if (
    !hasTrueCondition(request, 'Approved') ||
    hasTrueCondition(request, 'Denied') ||
    hasTrueCondition(request, 'Failed')
  )
    return nothingToDo;
  const { signerName, usages = [] } = request.spec;
  const check = signers[signerName];
  const subject = csrSubjectOf(request);
  if (check === undefined || subject === undefined) return nothingToDo;
  const isClient = signerName === `${prefix}kube-apiserver-client`;
  const invalidUsage = isClient ? usages.find((usage) => !clientOnly.has(usage)) : undefined;
  const problem =
    invalidUsage === undefined
      ? check(request)
      : `invalid usage for client certificate: ${invalidUsage}`;
  if (problem !== undefined) {
    const failure = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message: problem,
      lastUpdateTime: formatTime(view.nowMs),
    };
    const conditions = [...(request.status?.conditions ?? []), failure];
    return { writes: [updateStatus(request, 'status', { conditions }, ['{}', problem])] };
  }
  const lifeMs = Math.min(signingDurationMs, (request.spec.expirationSeconds ?? Infinity) * 1000);
  const now = Math.floor(view.nowMs);
  const certificate = encodeBase64(
    encodeCertificate({
      ...subject,
      extensions: {},
      ...signatureOf(decodeCertificate(signingCa ?? '')),
      notBefore: now - backdateMs,
      notAfter: now + lifeMs,
    }),
  );
  return { writes: [updateStatus(request, 'status', { certificate }, ['{} is approved', name])] };
}

const reviews: Resource = {
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SubjectAccessReview',
  plural: 'subjectaccessreviews',
  namespaced: false,
};

/** Approves a kubelet's request for a client certificate if a SubjectAccessReview allows it. */
function approve(view: ReconcileView, name: string): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined || request.status?.certificate) return nothingToDo;
  if (csrConditionOf(request, 'Approved') ?? csrConditionOf(request, 'Denied')) return nothingToDo;
  const isKubelet =
    request.spec.signerName === `${prefix}kube-apiserver-client-kubelet` &&
    kubeletClientProblem(request) === undefined;
  if (!isKubelet) return nothingToDo;
  const isSelf = request.spec.username === csrSubjectOf(request)?.commonName;
  const tries = isSelf ? ['selfnodeclient', 'nodeclient'] : ['nodeclient'];
  const allowed = new Set<string>();
  return {
    writes: tries.map((subresource) =>
      review(request, subresource, () => allowed.add(subresource)),
    ),
    finish: () => {
      const permitted = tries.find((one) => allowed.has(one));
      return permitted === undefined ? [] : [approval(request, permitted, view.nowMs)];
    },
  };
}

function review(request: Request, subresource: string, onAllowed: () => void): ApiWrite {
  const { username = '', uid, groups = [], extra } = request.spec;
  return {
    verb: 'create',
    kind: reviews,
    key: '',
    body: {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      spec: {
        user: username,
        groups,
        ...(uid === undefined ? {} : { uid }),
        ...(extra === undefined ? {} : { extra }),
        resourceAttributes: {
          group: 'certificates.k8s.io',
          resource: 'certificatesigningrequests',
          verb: 'create',
          subresource,
        },
      },
    },
    because: ["may {} have a kubelet's certificate?", username],
    done: (answer) => {
      if ((answer as unknown as { status?: { allowed?: boolean } }).status?.allowed) onAllowed();
      return undefined;
    },
  };
}

function approval(request: Request, subresource: string, nowMs: number): ApiWrite {
  const own = subresource === 'selfnodeclient' ? 'self ' : '';
  const condition = {
    type: 'Approved',
    status: 'True',
    reason: 'AutoApproved',
    message: `Auto approving ${own}kubelet client certificate after SubjectAccessReview.`,
    lastUpdateTime: formatTime(nowMs),
  };
  const conditions = [...(request.status?.conditions ?? []), condition];
  return updateStatus(request, 'approval', { conditions }, [
    '{} may have it',
    request.spec.username as string,
  ]);
}

/** Deletes issued, denied and failed requests after an hour, and pending ones after a day. */
function clean(view: ReconcileView, name: string): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined) return nothingToDo;
  const decided =
    csrConditionOf(request, 'Denied') ??
    csrConditionOf(request, 'Failed') ??
    (request.status?.certificate ? csrConditionOf(request, 'Approved') : undefined);
  if (decided === undefined && csrConditionOf(request, 'Approved') !== undefined)
    return nothingToDo;
  const since = decided?.lastUpdateTime ?? request.metadata.creationTimestamp;
  const left = (parseTime(since) ?? view.nowMs) + (decided ? hourMs : 24 * hourMs) - view.nowMs;
  if (left > 0) return { writes: [], requeueAfterMs: left };
  return {
    writes: [
      {
        verb: 'delete',
        kind: 'CertificateSigningRequest',
        key: name,
        accepts: [404],
        because: ['{} is old', name],
      },
    ],
  };
}
