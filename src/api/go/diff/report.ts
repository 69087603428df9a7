/**
 * Formats a comparison as go-cmp's Diff does. Follows github.com/google/go-cmp
 * cmp/report_compare.go, report_reflect.go and, for long single-line strings, report_slices.go.
 */
import { goQuote } from '../../../lib/go/text.ts';
import { quantityFieldsOf } from '../quantity.ts';
import { type NamedValue, type GoValue, isZero, typeName } from '../value.ts';
import { type DiffNode, type DiffRecord, compare, keyMark } from './compare.ts';
import { type Line, type Mode, type Text, ellipsis, renderText, wrap } from './text.ts';

interface Options {
  readonly mode: Mode;
  /** The verbosity level. Undefined shows everything. */
  readonly level: number | undefined;
  readonly types: 'auto' | 'emit' | 'elide';
}

/** Returns the multi-line diff of two values. */
export const diff = (x: GoValue, y: GoValue): string =>
  renderText(diffText(compare(x, y), { mode: '', level: undefined, types: 'auto' }));

const clamp = (level: number): number => Math.min(16, Math.max(0, level));
const limitOf = (level: number | undefined): number =>
  level === undefined ? Infinity : ((1 << clamp(level)) >> 1) << 2;
const less = (options: Options): Options =>
  options.level === undefined ? options : { ...options, level: options.level - 1 };

function diffText(node: DiffNode, given: Options): Text {
  const level = given.mode === '=' ? 1 : Math.max(3, given.level ?? 0);
  const options: Options = { ...given, level };
  if (isLongText(node, options)) return longText(node, options);
  if (node.depth === 0) return leafText(node, options);
  const { x } = node as { x: GoValue };
  if (x.is === 'pointer') return wrap('&', diffText((node.records[0] as DiffRecord).node, options));
  return typed(x, listText(node, x, options), options);
}

function leafText(node: DiffNode, options: Options): Text {
  const { x, y } = node;
  if (options.mode === '-') return x === undefined ? '' : valueText(x, options);
  if (options.mode === '+') return y === undefined ? '' : valueText(y, options);
  if (node.different === 0) return valueText(x as GoValue, options);
  const bare: Options = { ...options, types: 'elide' };
  const lines: Line[] = [];
  if (x !== undefined) lines.push({ mode: '-', value: valueText(x, { ...bare, mode: '-' }) });
  if (y !== undefined) lines.push({ mode: '+', value: valueText(y, { ...bare, mode: '+' }) });
  return wrap(`${typeName((x ?? (y as GoValue)).type, 'core')}(`, lines, ')');
}

const nouns = { struct: 'fields', list: 'elements', map: 'entries' } as const;
const context = 2;

function listText({ records }: DiffNode, x: GoValue, given: Options): Text {
  const options: Options = less({ ...given, types: x.is === 'struct' ? 'auto' : 'elide' });
  const noun = nouns[x.is as keyof typeof nouns];
  return options.mode === ''
    ? wrap('{', diffLines(records, noun, options), '}')
    : wrap('{', oneSidedLines(records, x, given, options), '}');
}

/** Formats records of which only one side is shown. */
function oneSidedLines(
  records: readonly DiffRecord[],
  x: GoValue,
  given: Options,
  options: Options,
): readonly Line[] {
  const level = clamp(given.level ?? 16);
  const most = given.mode === '=' ? ((1 << level) >> 1) << 2 : (1 << level) << 1;
  const lines: Line[] = [];
  for (const { key, node } of records) {
    if (lines.length === most) {
      lines.push(ellipsis());
      break;
    }
    const side = options.mode === '+' ? node.y : node.x;
    if (side === undefined || (x.is === 'struct' && isZero(side))) continue;
    lines.push({ ...keyed(key), value: diffText(node, options) });
  }
  return lines;
}

const keyed = (key: string | undefined) => (key === undefined ? {} : { key });

function diffLines(
  records: readonly DiffRecord[],
  noun: string,
  options: Options,
): readonly Line[] {
  const lines: Line[] = [];
  let at = 0;
  while (at < records.length) {
    const isSame = isEqual(records[at]);
    let end = at;
    while (end < records.length && isEqual(records[end]) === isSame) end += 1;
    const group = records.slice(at, end);
    if (isSame)
      lines.push(
        ...equalRecordLines(
          group,
          { isFirst: at === 0, isLast: end === records.length },
          noun,
          options,
        ),
      );
    else for (const record of group) lines.push(...changedRecordLines(record, options));
    at = end;
  }
  return lines;
}

const isEqual = (record: DiffRecord | undefined): boolean => record?.node.different === 0;

/** Formats a run of equal records, showing only those next to a difference. */
// oxlint-disable-next-line max-params -- a run of records, its position and the format
function equalRecordLines(
  group: readonly DiffRecord[],
  place: { isFirst: boolean; isLast: boolean },
  noun: string,
  options: Options,
): readonly Line[] {
  const count = group.length;
  const low = place.isFirst ? 0 : Math.min(context, count);
  let high = place.isLast ? 0 : Math.min(context, count - low);
  if (count - (low + high) === 1) high += 1;
  const line = ({ key, node }: DiffRecord): Line => ({
    ...keyed(key),
    value: diffText(node, { ...options, mode: '=' }),
  });
  const hidden = count - low - high;
  return [
    ...group.slice(0, low).map(line),
    ...(hidden > 0 ? [ellipsis(`${hidden} identical ${noun}`)] : []),
    ...group.slice(count - high).map(line),
  ];
}

function changedRecordLines({ key, node }: DiffRecord, options: Options): readonly Line[] {
  if (isLongText(node, options)) return [{ ...keyed(key), value: longText(node, options) }];
  if (node.children !== node.depth) return [{ ...keyed(key), value: diffText(node, options) }];
  const lines: Line[] = [];
  if (node.x !== undefined)
    lines.push({ ...keyed(key), mode: '-', value: diffText(node, { ...options, mode: '-' }) });
  if (node.y !== undefined)
    lines.push({ ...keyed(key), mode: '+', value: diffText(node, { ...options, mode: '+' }) });
  return lines;
}

function typed(value: GoValue, text: Text, { types, mode }: Options): Text {
  const isPlain = value.is === 'plain' || value.is === 'pointer';
  if (types === 'elide' || text === 'nil') return text;
  if (types === 'auto' && (isPlain || mode === '=')) return text;
  return wrap(typeName(value.type, 'core'), text);
}

function valueText(value: GoValue, options: Options): Text {
  switch (value.is) {
    case 'plain':
      return typeof value.json === 'string' ? stringText(value.json, options) : String(value.json);
    case 'pointer':
      return value.to === undefined ? 'nil' : wrap('&', valueText(value.to, options));
    case 'quantity':
      return typed(value, quantityText(value.text, options), options);
    case 'struct':
      return typed(value, structText(value.fields, options), options);
    case 'map': {
      if (value.entries === undefined) return 'nil';
      const mark = keyMark(value.type);
      const entries = value.entries.map((one) => ({
        ...one,
        name: mark + JSON.stringify(one.name),
      }));
      return typed(value, membersText(entries, { ...options, types: 'elide' }), options);
    }
    case 'list': {
      if (value.items === undefined) return 'nil';
      const items = value.items.map((item) => ({ name: '', value: item }));
      return typed(value, membersText(items, { ...options, types: 'elide' }), options);
    }
  }
}

const structText = (fields: readonly NamedValue[], options: Options): Text =>
  membersText(
    fields.filter((one) => !isZero(one.value)),
    { ...options, types: 'auto' },
  );

function membersText(members: readonly NamedValue[], options: Options): Text {
  const most = limitOf(options.level);
  const inner = less(options);
  const lines = members.slice(0, most).map(({ name, value }): Line => ({
    ...(name === '' ? {} : { key: name }),
    value: valueText(value, inner),
  }));
  return wrap('{', members.length > most ? [...lines, ellipsis()] : lines, '}');
}

/** Formats a resource.Quantity with its unexported fields. */
function quantityText(text: string, options: Options): Text {
  const { value, scale, text: kept, format } = quantityFieldsOf(text);
  const plain = (type: string, json: string | number): GoValue => ({ is: 'plain', type, json });
  const amount: NamedValue[] = [
    { name: 'value', value: plain('int64', Number(value)) },
    { name: 'scale', value: plain('int32', scale) },
  ];
  return structText(
    [
      { name: 'i', value: { is: 'struct', type: 'resource.int64Amount', fields: amount } },
      { name: 's', value: plain('string', kept) },
      { name: 'Format', value: plain('string', format) },
    ],
    options,
  );
}

function stringText(text: string, { level }: Options): string {
  const most = level === undefined ? Infinity : (1 << clamp(level)) << 5;
  return text.length > most + 3 ? `${goQuote(text.slice(0, most))}...` : goQuote(text);
}

const longFrom = 32;

function isLongText({ x, y, different }: DiffNode, { mode }: Options): boolean {
  const long = (value: GoValue | undefined) =>
    value?.is === 'plain' && typeof value.json === 'string' && value.json.length >= longFrom;
  return mode === '' && different > 0 && long(x) && long(y);
}

/** Formats two long strings as their common prefix, their difference and their common suffix. */
function longText({ x, y }: DiffNode, _options: Options): Text {
  const [before, after] = [textOf(x), textOf(y)];
  let start = 0;
  while (start < Math.min(before.length, after.length) && before[start] === after[start])
    start += 1;
  let end = 0;
  const most = Math.min(before.length, after.length) - start;
  while (end < most && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  const lines: Line[] = [];
  const add = (mode: Mode, text: string) => {
    for (let i = 0; i < text.length; i += 64)
      lines.push({ mode, value: goQuote(text.slice(i, i + 64)) });
  };
  add('', before.slice(0, start));
  add('-', before.slice(start, before.length - end));
  add('+', after.slice(start, after.length - end));
  add('', before.slice(before.length - end));
  return wrap('strings.Join({', lines, '}, "")');
}

const textOf = (value: GoValue | undefined): string =>
  value?.is === 'plain' ? String(value.json) : '';
