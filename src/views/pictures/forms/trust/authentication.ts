/** How the API server judges a request that presents a client certificate. */
import type { ApiObject } from '../../../../api/object.ts';
import { box, column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Moment } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import {
  type JudgedRequest,
  judgedRequests,
  resourceOf,
  shortList,
  stepStartOf,
} from '../../account-requests.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, partOf, shorten } from '../../object-items.ts';
import { momentAt } from '../../shown-moments.ts';
import {
  clusterAuthority,
  type Document,
  type Documents,
  hasSigned,
  isSigningRequest,
  type Login,
} from './documents.ts';
import {
  arrow,
  authorityBox,
  contextTitle,
  documentBox,
  missingContext,
  newIn,
  placeBox,
  type Style,
  table,
} from './items.ts';

export interface Authentication {
  readonly login: Login | undefined;
  readonly key: Document | undefined;
  readonly certificate: Document | undefined;
  readonly authority: Certificate | undefined;
  /** Whether that CA signed the certificate. Once it has been presented, the API server says so. */
  readonly isSigned: boolean;
  readonly csr: ApiObject | undefined;
  /** The step's latest request with the certificate. */
  readonly request: JudgedRequest | undefined;
}

export function readAuthentication(
  { all, login }: Documents,
  context: FormContext,
): Authentication {
  const [key, certificate] = (['key', 'certificate'] as const).map(
    (type) => login?.[type] ?? all.find((each) => each.type === type && !each.object),
  );
  const start = Math.max(stepStartOf(context), certificate?.changedAt ?? 0);
  const content = certificate?.content;
  const request = judgedRequests(context).findLast(
    ({ at, certificate: presented, isImpersonated }) =>
      at > start &&
      !isImpersonated &&
      presented &&
      content &&
      presented.holder.commonName === content.commonName &&
      presented.holder.issuerKey === content.issuerKey,
  );
  const csr = context.objects.findLast(isSigningRequest);
  const signer = request?.certificate?.signer;
  const authority = signer ?? clusterAuthority(context);
  const isSigned = request
    ? signer !== undefined
    : !!authority && !!content && hasSigned(authority, content);
  return { login, key, certificate, authority, isSigned, csr, request };
}

const actionOf = ({ attributes }: JudgedRequest): string =>
  `${attributes.verb} ${resourceOf(attributes)}`;

export function authenticationMoments(
  { csr, request }: Authentication,
  { observer, changes }: FormContext,
): Moment[] {
  const deletedAt = csr && observer.changeLog.deletedAt(csr.metadata.uid);
  const deleted = momentAt('deleted', deletedAt, say('wasDeleted'));
  if (request === undefined || request.at < changes.start) return deleted;
  const { at, verdict, user } = request;
  if (verdict === 'unauthorized')
    return [...deleted, ...momentAt('unauthorized', at, say('wasUnauthorized'))];
  return [
    ...deleted,
    ...momentAt('authenticated', at, say('wasAuthenticated', user.name)),
    ...(verdict === 'forbidden'
      ? momentAt('forbidden', at, say('wasForbidden', actionOf(request)))
      : momentAt('allowed', at, say('wasAllowed', actionOf(request)))),
  ];
}

function identityBox(request: JudgedRequest | undefined, { context, width }: Style): Group {
  const title = text('caption', say('authentication'), { names: ['authentication'] });
  if (request === undefined)
    return box('outline', [title, text('caption', say('noRequest'))], { id: 'identity' });
  if (request.verdict === 'unauthorized')
    return box('card', [title, text('name', '✕ 401 Unauthorized', { tone: 'failed' })], {
      id: 'identity',
      ...newIn('unauthorized', request.at),
      tone: 'failed',
    });
  const { name, groups } = request.user;
  const own = groups.filter((group) => group !== 'system:authenticated');
  const hasOrigins = !context.hidesCauses && width === 'wide';
  const length = { wide: 24, medium: 18, narrow: 13 }[width];
  return box(
    'card',
    [
      row([text('caption', '✓', { tone: 'ready' }), title]),
      table([
        [say(hasOrigins ? 'userFromName' : 'user'), text('name', shorten(name, length))],
        [
          say(hasOrigins ? 'groupFromName' : 'group'),
          own.length > 0 &&
            width !== 'narrow' &&
            text('value', shorten(shortList(own, length), length)),
        ],
      ]),
    ],
    { id: 'identity', ...newIn('authenticated', request.at), tone: 'ready' },
  );
}

function permissionBox(request: JudgedRequest | undefined): Group {
  const title = text('caption', say('authorization'));
  if (request === undefined || request.verdict === 'unauthorized')
    return box('outline', [title, request && text('caption', say('notReached'))], {
      id: 'permission',
    });
  const isForbidden = request.verdict === 'forbidden';
  const tone = isForbidden ? 'failed' : 'ready';
  return box(
    'card',
    [
      title,
      text('value', shorten(actionOf(request))),
      text('name', isForbidden ? '✕ 403 Forbidden' : say('allowed'), { tone }),
    ],
    { id: 'permission', ...newIn(isForbidden ? 'forbidden' : 'allowed', request.at), tone },
  );
}

/** The API server does not read a CSR, so no arrow leads to it. */
function csrBox(csr: ApiObject, { context }: Style): Group {
  const isGone = isDeleted(csr, context);
  return box(
    'card',
    [
      row([text('caption', 'CSR'), text('name', shorten(csr.metadata.name, 16))], {
        removedIn: isGone ? 'deleted' : undefined,
      }),
      isGone && text('caption', common('deleted'), { tone: 'accent' }),
    ],
    { ...partOf(csr, context), keepsSize: true, badge: isGone ? 'deleted' : undefined },
  );
}

export function arrangeAuthentication(facts: Authentication, style: Style): Arrangement {
  const { login, key, certificate, authority, isSigned, csr, request } = facts;
  const { context, width } = style;
  const isWide = width === 'wide';
  const cardStyle: Style = isWide ? { context, width: 'medium' } : style;
  const files = column(
    [width === 'narrow' ? undefined : key, certificate].map(
      (document) => document && documentBox(document, cardStyle),
    ),
    { gap: 8 },
  );
  const isUsed = login?.exists === true && login.certificate === certificate;
  const laptop = isUsed
    ? box('area', [contextTitle(login.name, style), files], {
        id: 'context',
        gap: 6,
        padding: [8, 6],
        ...newIn('context', login.changedAt),
      })
    : column([login && !login.exists && missingContext(login.name, style), files], { gap: 8 });
  const hasPermission = context.fields.has('authorization');
  const checks = [identityBox(request, style), hasPermission && permissionBox(request)];
  const server = box(
    'machine',
    [
      width !== 'narrow' && text('title', say('apiServer')),
      grid(isWide && hasPermission ? 2 : 1, checks, { gap: [30, 16] }),
    ],
    { id: 'server', gap: 6, padding: [10, 6] },
  );
  const others = row([authority && authorityBox(authority, style), csr && csrBox(csr, style)], {
    gap: 12,
    align: 'start',
  });
  const place = certificate?.place ?? 'laptop';
  const content = certificate?.content;
  const isRefused = request?.verdict === 'unauthorized';
  const from = certificate?.id ?? `place/${place}`;
  const presents = arrow(`place/${place}`, 'identity', isWide ? say('presents') : undefined, {
    style: request ? 'path' : 'dashed',
  });
  return {
    root: row(
      [
        placeBox(place, laptop, style),
        space({ width: { wide: 90, medium: 70, narrow: 10 }[width] }),
        column([server, others], { gap: width === 'narrow' ? 22 : 32 }),
      ],
      { gap: 4 },
    ),
    links: [
      presents,
      ...(authority
        ? [arrow('server', 'authority', say('trusts'), { axis: 'y', tone: 'quiet' })]
        : []),
      ...(authority && content && (isSigned || !context.hidesCauses)
        ? [
            arrow('authority', from, width === 'narrow' ? undefined : signing(isSigned), {
              tone: isSigned ? 'ready' : 'failed',
              isBroken: !isSigned,
            }),
          ]
        : []),
      ...(hasPermission
        ? [
            arrow('identity', 'permission', undefined, {
              axis: isWide ? 'x' : 'y',
              style: request && !isRefused ? 'path' : 'dashed',
            }),
          ]
        : []),
    ],
  };
}

const signing = (isSigned: boolean) => say(isSigned ? 'signed' : 'notSigned');
