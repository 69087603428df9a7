/** How the API server judges a request that presents a client certificate. */
import type { ApiObject } from '../../../../api/object.ts';
import {
  box,
  briefText,
  chain,
  column,
  foldable,
  grid,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Item, Link, Moment } from '../../../../lib/picture/picture.ts';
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
  nameText,
  newIn,
  placeBox,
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

function identityBox(request: JudgedRequest | undefined, { hidesCauses }: FormContext): Group {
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
  const caption = (word: 'user' | 'group'): Item =>
    briefText('caption', say(hidesCauses ? word : `${word}FromName`), say(word));
  const named = [caption('user'), nameText(name)];
  const grouped =
    own.length > 0 ? [caption('group'), text('value', shorten(shortList(own, 24)))] : [];
  const options = { align: 'start', keepsSize: true } as const;
  const lines = foldable(
    'medium',
    grid(2, [...named, ...grouped], options),
    grid(2, named, options),
  );
  return box('card', [row([text('caption', '✓', { tone: 'ready' }), title]), lines], {
    id: 'identity',
    ...newIn('authenticated', request.at),
    tone: 'ready',
  });
}

function permissionBox(request: JudgedRequest | undefined, { hidesCauses }: FormContext): Group {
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
      isForbidden && !hidesCauses && text('caption', say('noRule'), { priority: 'low' }),
    ],
    { id: 'permission', ...newIn(isForbidden ? 'forbidden' : 'allowed', request.at), tone },
  );
}

/** The API server does not read a CSR, so no arrow leads to it. */
function csrBox(csr: ApiObject, context: FormContext): Group {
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

export function arrangeAuthentication(facts: Authentication, context: FormContext): Group {
  const { login, key, certificate, authority, isSigned, csr, request } = facts;
  const files = column([
    key && foldable('high', documentBox(key, context)),
    certificate && documentBox(certificate, context),
  ]);
  const isUsed = login?.exists === true && login.certificate === certificate;
  const laptop = isUsed
    ? box('area', [contextTitle(login.name), files], {
        id: 'context',
        padding: 'slim',
        ...newIn('context', login.changedAt),
      })
    : column([
        login && !login.exists && box('outline', [contextTitle(login.name)], { id: 'context' }),
        files,
      ]);
  const style = request && request.verdict !== 'unauthorized' ? 'path' : 'dashed';
  const permission = context.fields.has('authorization')
    ? ([{ style }, permissionBox(request, context)] as const)
    : [];
  const checks = chain([identityBox(request, context), ...permission]);
  const server = box('machine', [text('title', say('apiServer'), { priority: 'high' }), checks], {
    id: 'server',
    gap: 6,
    padding: 'slim',
  });
  const others = row([authority && authorityBox(authority), csr && csrBox(csr, context)], {
    align: 'start',
  });
  const place = certificate?.place ?? 'laptop';
  const presents = arrow(`place/${place}`, 'identity', say('presents'), {
    style: request ? 'path' : 'dashed',
  });
  const links: Link[] = [presents];
  if (authority)
    links.push(arrow('server', 'authority', say('trusts'), { axis: 'y', tone: 'quiet' }));
  if (authority && certificate?.content && (isSigned || !context.hidesCauses))
    links.push(
      arrow('authority', certificate.id, say(isSigned ? 'signed' : 'notSigned'), {
        tone: isSigned ? 'ready' : 'failed',
        isBroken: !isSigned,
      }),
    );
  const between = foldable('low', space({ width: 96 }), space({ axis: 'x' }));
  return row([placeBox(place, laptop), between, column([server, others], { gap: [0, 28] })], {
    gap: 0,
    links,
  });
}
