/** How a certificate is issued: from a private key, through a CertificateSigningRequest, to a file. */
import type { CertificateSigningRequest } from '../../../../api/types.gen.ts';
import { subjectOfRequest } from '../../../../k8s/client/certificate-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { decodeBase64 } from '../../../../lib/formats/base64.ts';
import {
  box,
  briefText,
  column,
  foldable,
  grid,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Link, Moment } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import { type Certificate, publicKeyOf } from '../../../../lib/x509/certificate.ts';
import type { FormContext } from '../../form.ts';
import { idOf, isDeleted, partOf } from '../../object-items.ts';
import { momentAt } from '../../shown-moments.ts';
import {
  clusterAuthority,
  type Document,
  type Documents,
  hasSigned,
  isCopyOf,
  isSigningRequest,
  type Login,
} from './documents.ts';
import {
  arrow,
  authorityBox,
  contentLines,
  contextTitle,
  documentBox,
  durationOf,
  nameText,
  newIn,
  placeBox,
  table,
} from './items.ts';

export interface Issue {
  readonly key: Document | undefined;
  readonly requestFile: Document | undefined;
  readonly csr: CertificateSigningRequest | undefined;
  /** The content of the CSR's `spec.request`. */
  readonly request: Certificate | undefined;
  /** The certificate in the CSR's status. */
  readonly issued: Document | undefined;
  readonly saved: Document | undefined;
  readonly login: Login | undefined;
  readonly authority: Certificate | undefined;
  readonly times: Readonly<Record<'submitted' | 'approved' | 'signed', Ms | undefined>>;
}

const decisionOf = (csr: CertificateSigningRequest | undefined): string =>
  csr?.status?.conditions?.at(-1)?.type ?? 'Pending';

export function readIssue({ all, login }: Documents, context: FormContext): Issue {
  const { objects, changes } = context;
  const requests = objects.filter(isSigningRequest);
  const csr = requests.findLast((each) => !isDeleted(each, context)) ?? requests.at(-1);
  const request = csr && subjectOfRequest(decodeBase64(csr.spec.request) ?? '');
  const files = all.filter(({ object }) => object === undefined);
  const key = files.find(({ type }) => type === 'key');
  const keys = [key?.publicKey, request && publicKeyOf(request)];
  const requestFile = files.find(
    ({ type, publicKey }) => type === 'request' && (!publicKey || keys.includes(publicKey)),
  );
  const firstWrite = (test: (version: CertificateSigningRequest) => boolean): Ms | undefined =>
    (csr ? changes.writesOf(csr) : []).find(
      ({ record, previous }) =>
        test(record.object as CertificateSigningRequest) &&
        !(previous && test(previous as CertificateSigningRequest)),
    )?.at;
  return {
    key,
    requestFile:
      requestFile ?? (key && { id: 'request-file', type: 'request', name: '', state: 'missing' }),
    csr,
    request,
    issued: all.find(({ object }) => object !== undefined && object === csr),
    saved: files.find(({ type }) => type === 'certificate'),
    login,
    authority: clusterAuthority(context),
    times: {
      submitted: firstWrite(() => true),
      approved: firstWrite((version) => decisionOf(version) !== 'Pending'),
      signed: firstWrite(({ status }) => !!status?.certificate),
    },
  };
}

export const issueMoments = ({ csr, times }: Issue): Moment[] => [
  ...momentAt('submitted', times.submitted, say('submitted', csr?.metadata.name ?? '')),
  ...momentAt('approved', times.approved, say('decided', decisionOf(csr))),
  ...momentAt('signed', times.signed, say('wasSigned')),
];

function csrBox({ csr, request, issued, saved, times }: Issue, context: FormContext): Group {
  const kind = 'CertificateSigningRequest';
  const name = csr?.metadata.name ?? context.outlines.find((each) => each.kind === kind)?.name;
  const title = column([briefText('caption', kind, 'CSR'), name !== undefined && nameText(name)], {
    wraps: 'whole',
  });
  if (csr === undefined)
    return box('outline', [title, text('caption', common('notCreated'))], {
      id: idOf({ kind, name }),
    });
  const decision = decisionOf(csr);
  const tone = { Pending: 'waiting', Approved: 'ready' } as const;
  const seconds = context.fields.has('expiry') && csr.spec.expirationSeconds;
  const lines = table([
    ...(request ? contentLines(request, false, context) : []),
    [say('lifetime'), !!seconds && text('caption', durationOf(seconds * 1000)), 'medium'],
  ]);
  const state = row([
    times.approved !== undefined &&
      text('value', 'Pending', { removedIn: 'approved', priority: 'medium' }),
    text('name', decision, {
      ...newIn('approved', times.approved),
      tone: tone[decision as keyof typeof tone] ?? 'failed',
    }),
  ]);
  const result = box(
    issued ? 'card' : 'outline',
    [text('caption', say(issued ? 'issued' : 'notIssued'), { tone: issued && 'ready' })],
    { id: 'issued', padding: 'slim', ...newIn('signed', times.signed) },
  );
  return box(
    'card',
    [column([title, lines], { id: 'asked' }), state, (issued ?? saved) && result],
    {
      ...partOf(csr, context),
      gap: 6,
      ...newIn('submitted', times.submitted),
      ...(isDeleted(csr, context) && { tone: 'quiet', removedIn: 'deleted' }),
    },
  );
}

export function arrangeIssue(issue: Issue, context: FormContext): Group {
  const { key, requestFile, csr, request, issued, saved, login, authority } = issue;
  const [keyBox, requestBox, savedBox] = [key, requestFile, saved].map(
    (document) => document && documentBox(document, context),
  );
  const loginBox =
    login &&
    box(login.exists ? 'card' : 'outline', [contextTitle(login.name)], {
      id: 'context',
      keepsSize: true,
      padding: 'slim',
      ...newIn('context', login.changedAt),
    });
  /** A way that was not taken is dashed. Two documents that do not belong together are only marked if causes are shown. */
  const step = (ends: [string, string], isDone: boolean, fits: boolean, label?: Phrase): Link =>
    arrow(...ends, label, {
      style: isDone && fits ? 'path' : 'dashed',
      tone: isDone && fits ? 'quiet' : undefined,
      isBroken: isDone && !fits && !context.hidesCauses,
    });
  const turning = (link: Link): Link => ({ ...link, axis: undefined });
  const derived =
    key && requestFile
      ? [
          turning(
            step(
              [key.id, requestFile.id],
              !!requestFile.content,
              key.publicKey === requestFile.publicKey,
              say('publicKey'),
            ),
          ),
        ]
      : [];
  const logins =
    login && key && saved
      ? [
          turning(step([key.id, 'context'], login.exists, login.key === key)),
          step([saved.id, 'context'], login.exists, login.certificate === saved),
        ]
      : [];
  const files = foldable(
    'low',
    grid(2, [keyBox ?? space(), requestBox, savedBox && (loginBox || space()), savedBox], {
      gap: [84, 18],
      links: [...derived, ...logins],
    }),
    column([keyBox, requestBox, column([savedBox, loginBox])], { gap: 16, links: derived }),
  );
  const signing = csrBox(issue, context);
  const [asked, result] = csr ? ['asked', 'issued'] : [signing.id ?? '', signing.id ?? ''];
  const signer = authority && (issued ?? saved) && authorityBox(authority);
  const links: Link[] = [];
  if (requestFile)
    links.push(
      step(
        [requestFile.id, asked],
        !!csr,
        !!request && publicKeyOf(request) === requestFile.publicKey,
      ),
    );
  if (signer) {
    const fits = !!issued?.content && hasSigned(authority, issued.content);
    links.push(turning(step(['authority', result], !!issued, fits, say('signs'))));
  }
  if (saved)
    links.push(step([result, saved.id], !!saved.content, !!issued && isCopyOf(saved, issued)));
  const cluster = row([signing, signer], { gap: 'links', wraps: 'whole', verticalAlign: 'end' });
  const place = (key ?? requestFile ?? saved)?.place;
  return row([place !== undefined && placeBox(place, files), placeBox(undefined, cluster)], {
    gap: 34,
    links,
  });
}
