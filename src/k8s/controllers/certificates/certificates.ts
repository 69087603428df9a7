/**
 * Certificate signing requests: kubelets' own are approved by themselves, approved ones are signed,
 * old ones go. Simplified: a certificate is what our machines carry (it names its subject, its
 * signer and its dates, and has no signature).
 * Upstream: pkg/controller/certificates (approver/sarapprove.go, signer/signer.go,
 * cleaner/cleaner.go).
 */
import { encodeBase64 } from '../../../lib/base64.ts';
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
import type { LoopOptions } from '../options.ts';
import {
  conditionOf,
  has,
  kubeletClientProblem,
  kubeletServingProblem,
  subjectOf,
} from './request.ts';

type Request = CertificateSigningRequest;

type Signer = Pick<LoopOptions, 'signingCa' | 'signingDurationMs'>;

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

const change = (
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
const anything: Check = () => undefined;

/** The signers of the controller manager, and what each wants of a request. */
const signers: Readonly<Record<string, Check>> = {
  [`${prefix}kubelet-serving`]: kubeletServingProblem,
  [`${prefix}kube-apiserver-client-kubelet`]: kubeletClientProblem,
  [`${prefix}kube-apiserver-client`]: anything,
  [`${prefix}legacy-unknown`]: anything,
};

const clientOnly = new Set(['digital signature', 'key encipherment', 'client auth', 'signing']);

function sign(
  view: ReconcileView,
  name: string,
  { signingCa, signingDurationMs }: Signer,
): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined || request.status?.certificate) return nothingToDo;
  if (!has(request, 'Approved') || has(request, 'Denied') || has(request, 'Failed'))
    return nothingToDo;
  const { signerName, usages = [] } = request.spec;
  const check = signers[signerName];
  const subject = subjectOf(request);
  if (check === undefined || subject === undefined) return nothingToDo;
  const isClient = signerName === `${prefix}kube-apiserver-client`;
  const stranger = isClient ? usages.find((usage) => !clientOnly.has(usage)) : undefined;
  const problem =
    stranger === undefined ? check(request) : `invalid usage for client certificate: ${stranger}`;
  if (problem !== undefined) {
    const failure = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message: problem,
      lastUpdateTime: formatTime(view.nowMs),
    };
    const conditions = [...(request.status?.conditions ?? []), failure];
    return { writes: [change(request, 'status', { conditions }, ['{}', problem])] };
  }
  const lifeMs = Math.min(signingDurationMs, (request.spec.expirationSeconds ?? Infinity) * 1000);
  const now = Math.floor(view.nowMs);
  const certificate = encodeBase64(
    encodeCertificate({
      ...subject,
      ...signatureOf(decodeCertificate(signingCa ?? '')),
      notBefore: now - backdateMs,
      notAfter: now + lifeMs,
    }),
  );
  return { writes: [change(request, 'status', { certificate }, ['{} is approved', name])] };
}

const reviews: Resource = {
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SubjectAccessReview',
  plural: 'subjectaccessreviews',
  namespaced: false,
};

/** A kubelet that asks for its client certificate gets it, if it may ask for that. */
function approve(view: ReconcileView, name: string): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined || request.status?.certificate) return nothingToDo;
  if (conditionOf(request, 'Approved') ?? conditionOf(request, 'Denied')) return nothingToDo;
  const isKubelet =
    request.spec.signerName === `${prefix}kube-apiserver-client-kubelet` &&
    kubeletClientProblem(request) === undefined;
  if (!isKubelet) return nothingToDo;
  const isSelf = request.spec.username === subjectOf(request)?.commonName;
  const tries = isSelf ? ['selfnodeclient', 'nodeclient'] : ['nodeclient'];
  const allowed = new Set<string>();
  return {
    writes: tries.map((subresource) =>
      review(request, subresource, () => allowed.add(subresource)),
    ),
    finish: () => {
      const won = tries.find((one) => allowed.has(one));
      return won === undefined ? [] : [approval(request, won, view.nowMs)];
    },
  };
}

function review(request: Request, subresource: string, yes: () => void): ApiWrite {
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
      if ((answer as unknown as { status?: { allowed?: boolean } }).status?.allowed) yes();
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
  return change(request, 'approval', { conditions }, [
    '{} may have it',
    request.spec.username as string,
  ]);
}

/** Decided ones go after an hour, undecided ones after a day. */
function clean(view: ReconcileView, name: string): ReconcileResult {
  const request = view.get('CertificateSigningRequest', name);
  if (request === undefined) return nothingToDo;
  const decided =
    conditionOf(request, 'Denied') ??
    conditionOf(request, 'Failed') ??
    (request.status?.certificate ? conditionOf(request, 'Approved') : undefined);
  if (decided === undefined && conditionOf(request, 'Approved') !== undefined) return nothingToDo;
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
