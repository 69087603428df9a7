/** Draws one value, its holder's heading, and the sign between two values. */
import { quantityMillis, quantityProblem } from '../../../../api/quantity.ts';
import { compare } from '../../../../lesson/subject/forms/compare.ts';
import { column, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { FormContext } from '../../form.ts';
import { shorten, shortName } from '../../object-items.ts';
import type { Holder } from './holders.ts';
import type { Reading } from './readings.ts';

export interface Cell extends Reading {
  /** Whether it is drawn as `?`. */
  readonly isHidden: boolean;
  /** The moment in which it changed. */
  readonly moment: string | undefined;
  /** With `bars`: its part of the row's largest amount. */
  readonly share: number | undefined;
}

/** Returns a quantity in thousandths. It may be followed by `%` or ` ms`. */
function amountOf(whole = ''): number | undefined {
  const quantity = whole.replace(/(%| \w+)$/, '');
  return /^\d/.test(quantity) && !quantityProblem(quantity) ? quantityMillis(quantity) : undefined;
}

export function cellsOf(readings: readonly Reading[], { fields }: FormContext): Cell[] {
  const hides = ({ value }: Reading): boolean => value.isLater === true && !fields.has('later');
  const amounts = readings.map((each) =>
    fields.has('bars') && readings.length > 1 && !hides(each) && !each.isSecret
      ? amountOf(each.text)
      : undefined,
  );
  const largest = Math.max(1, ...amounts.map((amount) => amount ?? 0));
  return readings.map((reading, index) => {
    const isHidden = hides(reading);
    const isChanged = reading.earlier !== undefined && fields.has('old') && !isHidden;
    const amount = amounts[index];
    return {
      ...reading,
      isHidden,
      moment: isChanged ? compare.moments[index] : undefined,
      share: amount === undefined ? undefined : amount / largest,
    };
  });
}

/** Returns undefined if the two are not compared, or one of them is unknown. */
export function signBetween(a: Cell, b: Cell, context: FormContext): Text | undefined {
  const isKnown = ({ isHidden, isStopped, text: shown, holder }: Cell): boolean =>
    !isHidden && !isStopped && (shown !== undefined || holder.outline === undefined);
  if (!context.fields.has('signs') || context.hidesCauses || ![a, b].every(isKnown))
    return undefined;
  if (context.fields.has('bars'))
    return a.share === undefined || b.share === undefined
      ? undefined
      : text('number', ['<', '=', '>'][Math.sign(a.share - b.share) + 1] ?? '');
  if ((a.text ?? b.text) === undefined) return undefined;
  return a.text === b.text
    ? text('number', '=', { tone: 'ready' })
    : text('number', '≠', { tone: 'warning' });
}

export const drawnText = (
  value: Readonly<{ text: string | undefined; isSecret: boolean }>,
  length: number,
): string =>
  value.isSecret ? '••••••' : shorten((value.text ?? '—').replaceAll(/\s+/g, ' '), length);

/** Returns the end of a path that says what the field is: `limits.cpu`, or `replicas`. */
function fieldName(path: string): string {
  const keys = [...path.matchAll(/\[["']?([^\]]*?)["']?\]|[^.[]+/g)]
    .map(([plain, bracketed]) => bracketed ?? plain)
    .filter((key) => !/^(\d+|\*)$/.test(key));
  const isVague = /^(name|key|value|kind|type|path|cpu|memory|storage)$/.test(keys.at(-1) ?? '');
  return keys.slice(isVague || keys.length === 2 ? -2 : -1).join('.');
}

function captionsOf({ value }: Cell, length: number): Phrase[] {
  const { as, label, field, file = '', env, usage } = value;
  if (as ?? label) return [...(label ? [label] : []), ...(as ? [say(as)] : [])];
  if (usage) return [usage, say('usage')];
  if (env) return [say('variable', shorten(env, length))];
  const path = file.length > length ? file.replace(/^.*\//, '…/') : file;
  return [path, field ? shorten(fieldName(field), length) : ''].filter((each) => each !== '');
}

export const captionOf = (cell: Cell, length: number): Group =>
  row(
    captionsOf(cell, length).map((phrase) => text('caption', phrase)),
    { gap: 5, keepsSize: true },
  );

/** The value. The one that it replaced is before it, or above it if they are long. */
export function valueOf(cell: Cell, length: number): Item {
  const { moment, earlier, holder, value } = cell;
  if (cell.isHidden) return text('focus', '?');
  const part = {
    ...(moment && ({ tone: 'accent', addedIn: moment, badge: moment } as const)),
    ...(value.field && !value.file && { field: { path: value.field } }),
  };
  if (holder.outline && cell.text === undefined && !moment) return text('caption', '—');
  const absence = cell.isStopped && !holder.outline ? 'notRunning' : 'none';
  const now = cell.text
    ? text('focus', drawnText(cell, length), part)
    : text('caption', say(cell.text === '' ? 'empty' : absence), part);
  if (moment === undefined || earlier === undefined) return now;
  const before = drawnText(earlier, length) || '""';
  const old = text('value', before, { removedIn: moment });
  return before.length + drawnText(cell, length).length + 3 > length
    ? column([old, now], { gap: 0, keepsSize: true })
    : row([old, text('value', '→', { tone: 'accent', addedIn: moment }), now], { keepsSize: true });
}

export const barOf = ({ share }: Cell, width: number): Item | undefined =>
  share === undefined ? undefined : { type: 'meter', share, width };

/** Returns the lines that name a holder. */
export function headingOf(holder: Holder, length: number, isNarrow: boolean): Group[] {
  const { object, machine, outline, container, cluster } = holder;
  const name = object
    ? shortName(object, Math.max(length, 18))
    : shorten(machine ?? outline?.name ?? outline?.labels?.join(',') ?? '', length);
  const line = (caption: Phrase, named: string): Group =>
    row([text('caption', caption), named !== '' && text('name', named)]);
  const kind = object?.kind ?? outline?.kind ?? say('machine');
  const isSplit = isNarrow && typeof kind === 'string' && kind.length > 12 && name !== '';
  const own =
    machine === 'laptop'
      ? [line(say('laptop'), '')]
      : isSplit
        ? [line(kind, ''), row([text('name', name)])]
        : [line(kind, name)];
  return [
    ...(holder.in ? [row([text('title', say(holder.in))])] : []),
    ...(cluster ? [row([text('title', say('ofCluster', cluster))])] : []),
    ...(container && machine ? [line(say('container'), container)] : []),
    ...(machine && holder.in && /^(git|registry|visitors)$/.test(holder.in) ? [] : own),
    ...(container && !machine ? [line(say('container'), container)] : []),
  ];
}
