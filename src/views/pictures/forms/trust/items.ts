/** The boxes that all pictures of trust share. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Link, Part, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import { issuerOf, isSelfSigned, validityOf } from '../../../../lib/x509/verify.ts';
import { shortList } from '../../account-requests.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import type { Document, DocumentType } from './documents.ts';

export interface Style {
  readonly context: FormContext;
  /** `medium` is for the room beside the editor. `narrow` leaves out details. */
  readonly width: 'wide' | 'medium' | 'narrow';
}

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
  ...(label !== undefined && { label: text('caption', label) }),
  ...more,
});

const lengthOf = ({ width }: Style): number => (width === 'narrow' ? 16 : 24);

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

type Line = readonly [name: Phrase, value: Item | false | undefined];

/** Names beside their values. A line without a value is left out. */
export const table = (lines: readonly Line[]): Group =>
  grid(
    2,
    lines.flatMap(([name, value]) => (value ? [text('caption', name), value] : [])),
    { align: 'start', keepsSize: true },
  );

/** Returns the subject of a request or a certificate; of a certificate, also the chosen fields. */
export function contentLines(content: Certificate, isSigned: boolean, style: Style): Line[] {
  const { context, width } = style;
  const { commonName, organizations, names = [] } = content;
  const has = (field: string): boolean => isSigned && context.fields.has(field);
  const listOf = (values: readonly string[]): Text | false =>
    values.length > 0 &&
    text('value', shorten(shortList(values, lengthOf(style)), lengthOf(style) + 4), {
      names: values,
    });
  const { epoch, now } = context.world;
  const { notAfter } = validityOf(content, { clock: epoch + Math.floor(now), now });
  const issuer = isSelfSigned(content)
    ? text('caption', say('itself'), { tone: 'warning' })
    : listOf([issuerOf(content)]);
  return [
    [
      'CN',
      text('name', shorten(commonName, lengthOf(style) + (width === 'narrow' ? -3 : 4)), {
        names: [commonName, 'CN'],
      }),
    ],
    ['O', width !== 'narrow' && listOf(organizations)],
    [say('names'), context.fields.has('names') && listOf(names)],
    [say('signedBy'), has('issuer') && issuer],
    [say('validFor'), has('expiry') && width !== 'narrow' && expiryText(notAfter, context)],
  ];
}

export function documentBox(document: Document, style: Style, more: readonly Line[] = []): Group {
  const { id, type, name, object, state, content, changedAt } = document;
  const isStacked = type === 'key' && style.width === 'wide';
  const title = grid(isStacked ? 1 : 2, [
    text('caption', object?.kind.replace('CertificateSigningRequest', 'CSR') ?? say(type)),
    name !== '' && text('name', shorten(name, lengthOf(style) + 6)),
  ]);
  const part = { id, names: [name], key: object?.metadata.uid };
  if (state === 'missing') return box('outline', [title], part);
  return box(
    'card',
    [
      title,
      state === 'unreadable' && text('caption', say('unreadable'), { tone: 'failed' }),
      content && table([...contentLines(content, type === 'certificate', style), ...more]),
      isStacked && text('caption', say('neverSent'), { tone: 'quiet' }),
    ],
    { ...part, ...newIn(writingMoments[type], changedAt) },
  );
}

export function authorityBox(
  authority: Certificate,
  style: Style,
  file?: string,
  id = 'authority',
): Group {
  return box(
    'card',
    [
      text('caption', say(style.width === 'wide' ? 'authority' : 'ca'), {
        names: ['certificate-authority', 'CA'],
      }),
      text('name', shorten(authority.commonName, lengthOf(style))),
      file !== undefined && text('value', shorten(file)),
    ],
    { id, tone: 'node', keepsSize: true, padding: [12, 5] },
  );
}

export const contextTitle = (name: string, { width }: Style): Group =>
  row([text('caption', say('context')), text('name', shorten(name, width === 'wide' ? 28 : 14))]);

export const missingContext = (name: string, style: Style): Group =>
  box('outline', [contextTitle(name, style)], { id: 'context' });

/** A machine, a Pod or the cluster, around what it holds. */
export function placeBox(place: string | undefined, body: Item, { width }: Style): Group {
  const title = text(
    'title',
    place === undefined ? say('cluster') : place === 'laptop' ? say('laptop') : shorten(place),
  );
  return column([title, body], {
    id: `place/${place ?? 'cluster'}`,
    gap: 8,
    verticalAlign: 'start',
    ...(width !== 'narrow' && { frame: place === undefined ? 'area' : 'machine' }),
    ...(width === 'medium' && { padding: [8, 6] }),
  });
}
