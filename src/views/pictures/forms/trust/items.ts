/** The boxes that all pictures of trust share. */
import type { Ms } from '../../../../kernel/index.ts';
import {
  box,
  briefText,
  column,
  foldable,
  grid,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Link, Part, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import { issuerOf, isSelfSigned, validityOf } from '../../../../lib/x509/verify.ts';
import { shortList } from '../../account-requests.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import type { Document, DocumentType } from './documents.ts';

/** The moment in which each type of file is written. */
export const writingMoments: Readonly<Record<DocumentType, string>> = {
  key: 'key',
  request: 'request',
  certificate: 'saved',
};

export const newIn = (moment: string, at: Ms | undefined): Part =>
  at === undefined ? {} : { tone: 'accent', badge: moment, addedIn: moment };

export const arrow = (from: string, to: string, label?: Phrase, more?: Partial<Link>): Link => ({
  from,
  to,
  style: 'path',
  axis: 'x',
  ...(label !== undefined && { label: text('caption', label, { priority: 'low' }) }),
  ...more,
});

/** A name that is shortened when room is short. */
export const nameText = (name: string, part?: Part): Text =>
  briefText('name', shorten(name, 28), shorten(name, 13), { priority: 'medium', ...part });

export function durationOf(ms: number): Phrase {
  const hours = Math.round(ms / 3_600_000);
  if (hours >= 2 * 365 * 24) return say('years', Math.round(hours / 365 / 24));
  if (hours >= 24) return say('days', Math.round(hours / 24));
  return hours > 1 ? say('hours', hours) : say('minutes', Math.ceil(ms / 60_000));
}

function expiryText(notAfter: number, { world }: FormContext): Text {
  const left = notAfter - world.epoch - world.now;
  return left > 0
    ? text('caption', durationOf(left))
    : text('caption', say('expired'), { tone: 'failed' });
}

/** A line with a priority goes when room is short. */
type Line = readonly [name: Phrase, value: Item | false | undefined, priority?: 'medium'];

/** Names beside their values. A line without a value is left out. */
export function table(lines: readonly Line[]): Group {
  const gridOf = (some: readonly Line[]): Group =>
    grid(
      2,
      some.flatMap(([name, value]) => (value ? [text('caption', name), value] : [])),
      { align: 'start', keepsSize: true },
    );
  return foldable('medium', gridOf(lines), gridOf(lines.filter(([, , priority]) => !priority)));
}

/** Returns the subject of a request or a certificate; of a certificate, also the chosen fields. */
export function contentLines(
  content: Certificate,
  isSigned: boolean,
  context: FormContext,
): Line[] {
  const { commonName, organizations, names = [] } = content;
  const has = (field: string): boolean => isSigned && context.fields.has(field);
  function listOf(values: readonly string[]): Text | false {
    const [full = '', brief = ''] = [24, 16].map((length) =>
      shorten(shortList(values, length), length + 4),
    );
    return values.length > 0 && briefText('value', full, brief, { names: values });
  }
  const { epoch, now } = context.world;
  const { notAfter } = validityOf(content, { clock: epoch + Math.floor(now), now });
  const issuer = isSelfSigned(content)
    ? text('caption', say('itself'), { tone: 'warning' })
    : listOf([issuerOf(content)]);
  return [
    ['CN', nameText(commonName, { names: [commonName, 'CN'] })],
    ['O', listOf(organizations), 'medium'],
    [say('names'), context.fields.has('names') && listOf(names)],
    [say('signedBy'), has('issuer') && issuer],
    [say('validFor'), has('expiry') && expiryText(notAfter, context), 'medium'],
  ];
}

export function documentBox(
  document: Document,
  context: FormContext,
  more: readonly Line[] = [],
): Group {
  const { id, type, name, object, state, content, changedAt } = document;
  const kind = object?.kind.replace('CertificateSigningRequest', 'CSR') ?? say(type);
  const isStacked = type === 'key' && context.path === 'issue';
  const title = grid(isStacked ? 1 : 2, [text('caption', kind), name !== '' && nameText(name)], {
    wraps: 'whole',
  });
  const part = { id, names: [name], key: object?.metadata.uid };
  if (state === 'missing') return box('outline', [title], part);
  const items = [
    title,
    state === 'unreadable' && text('caption', say('unreadable'), { tone: 'failed' }),
    content && table([...contentLines(content, type === 'certificate', context), ...more]),
    isStacked && text('caption', say('neverSent'), { tone: 'quiet', priority: 'low' }),
  ];
  return box('card', items, { ...part, ...newIn(writingMoments[type], changedAt) });
}

export function authorityBox(authority: Certificate, file?: string, id = 'authority'): Group {
  const items = [
    briefText('caption', say('authority'), say('ca'), { names: ['certificate-authority', 'CA'] }),
    nameText(authority.commonName),
    file !== undefined && text('value', shorten(file), { priority: 'medium' }),
  ];
  return box('card', items, { id, tone: 'node', keepsSize: true, padding: 'slim' });
}

export const contextTitle = (name: string): Group =>
  row([text('caption', say('context')), nameText(name)]);

/** A machine, a Pod or the cluster, around what it holds. Its frame goes when room is short. */
export function placeBox(place: string | undefined, body: Item): Group {
  const title =
    place === undefined ? say('cluster') : place === 'laptop' ? say('laptop') : shorten(place);
  const plain = column([text('title', title), body], {
    id: `place/${place ?? 'cluster'}`,
    gap: 7,
    verticalAlign: 'start',
  });
  return foldable('medium', { ...plain, frame: place === undefined ? 'area' : 'machine' }, plain);
}
