/** Draws one value, its holder's heading, and the sign between two values. */
import { quantityMillis, quantityProblem } from '../../../../api/quantity.ts';
import { compare } from '../../../../lesson/subject/forms/compare.ts';
import { foldable, type Items, row, shrinking, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { FormContext } from '../../form.ts';
import { heading, shorten } from '../../object-items.ts';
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

/** The characters in a value, from a laptop to a phone. */
const lengths = [34, 24, 16, 12] as const;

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
  const sign = (symbol = '', tone?: Tone): Text =>
    foldable('medium', text('number', symbol, { tone }), text('focus', symbol, { tone }));
  if (context.fields.has('bars'))
    return a.share === undefined || b.share === undefined
      ? undefined
      : sign(['<', '=', '>'][Math.sign(a.share - b.share) + 1]);
  if ((a.text ?? b.text) === undefined) return undefined;
  return a.text === b.text ? sign('=', 'ready') : sign('≠', 'warning');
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

export const captionOf = (cell: Cell): Group =>
  shrinking(lengths, (length) =>
    row(
      captionsOf(cell, length).map((phrase) => text('caption', phrase)),
      { keepsSize: true, wraps: 'whole' },
    ),
  );

/** The value, after the one that it replaced. */
export function valueOf(cell: Cell): Item {
  const { moment, earlier, holder, value } = cell;
  if (cell.isHidden) return text('focus', '?');
  const part = {
    ...(moment && ({ tone: 'accent', addedIn: moment, badge: moment } as const)),
    ...(value.field && !value.file && { field: { path: value.field } }),
  };
  if (holder.outline && cell.text === undefined && !moment) return text('caption', '—');
  const absence = cell.isStopped && !holder.outline ? 'notRunning' : 'none';
  const now = cell.text
    ? shrinking(lengths, (length) => text('focus', drawnText(cell, length), part))
    : text('caption', say(cell.text === '' ? 'empty' : absence), part);
  if (moment === undefined || earlier === undefined) return now;
  const old = shrinking(lengths, (length) =>
    text('value', drawnText(earlier, length) || '""', { removedIn: moment }),
  );
  const arrow = text('value', '→', { tone: 'accent', addedIn: moment });
  return row([old, row([arrow, now])], { keepsSize: true, wraps: 'whole' });
}

export const barOf = ({ share }: Cell): Item | undefined =>
  share === undefined
    ? undefined
    : shrinking(lengths, (length) => ({ type: 'meter', share, width: length * 3.5 }));

/** Returns the lines that name a holder. */
export function headingOf(holder: Holder): Items {
  const { object, machine, outline, container, cluster } = holder;
  const name = machine ?? outline?.name ?? outline?.labels?.join(',');
  const line = (caption: Phrase, named?: string): Group =>
    row(
      [
        text('caption', caption),
        !!named && shrinking(lengths, (length) => text('name', shorten(named, length))),
      ],
      { wraps: 'whole' },
    );
  const other =
    machine === 'laptop' ? line(say('laptop')) : line(outline?.kind ?? say('machine'), name);
  const isImplied = machine !== undefined && /^(git|registry|visitors)$/.test(holder.in ?? '');
  const inner = !!container && line(say('container'), container);
  return [
    holder.in && text('title', say(holder.in)),
    !!cluster && text('title', say('ofCluster', cluster)),
    machine !== undefined && inner,
    !isImplied && (object ? heading(object, lengths[0]) : other),
    machine === undefined && inner,
  ];
}
