/** `images` and `history`. The columns follow docker/cli 28 and Podman 4.9. */
import { standInBuildOf } from '../../../host/runtime/stand-in-labels.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { configOf, historyOf, unpackedBytesOf } from '../../../host/runtime/image-history.ts';
import { familiarName } from '../../../host/runtime/reference.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { parseBool } from '../../../lib/go/strconv.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { matchesWildcard } from '../../../lib/wildcard.ts';
import type { CommandContext, DockerCommand } from '../command.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import type { StoredImage } from '../engine/image-store.ts';
import { formatList, humanDuration, humanSize, tableOf, listFormatFlag } from '../format.ts';
import { checkPlatform, shortDigest } from './connect.ts';

export const createdAtOf = (image: Image): number => historyOf(image).at(-1)?.createdAt ?? 0;

/** Splits a full reference into its repository, and its tag or digest. */
export function splitName(name: string): readonly [repository: string, version: string] {
  const at = name.includes('@') ? name.indexOf('@') : name.lastIndexOf(':');
  return [name.slice(0, at), name.slice(at + 1)];
}

/** Whether a name matches a pattern such as `jane/*` or `nginx:1.27`. */
function matchesName({ flavor }: CommandContext, pattern: string, name: string): boolean {
  const forms = [
    familiarName(name),
    ...(flavor === 'podman' ? [name, name.replace(/^[^/]*\//, ''), name.replace(/^.*\//, '')] : []),
  ];
  const parts = pattern.split('/');
  return forms
    .flatMap((form) => [form, splitName(form)[0]].map((one) => one.split('/')))
    .some(
      (words) =>
        words.length === parts.length &&
        words.every((word, i) => matchesWildcard(word, parts[i] ?? '')),
    );
}

/** Returns the test of a `--filter`. */
export function parseImageFilter(
  context: CommandContext,
  filter: string,
): (stored: StoredImage) => boolean {
  const { engine, process } = context;
  const [key = '', value = ''] = filter.split(/=(.*)/s);
  const invalid = (text: string) =>
    new EngineError(`invalid filter '${text}'`, `invalid image filter "${text}"`);
  const timeOf = (name: string) => createdAtOf(engine.images.get(name).image);
  switch (key) {
    case 'dangling': {
      const wanted = parseBool(value);
      if (wanted === undefined) throw invalid(`dangling=[${value}]`);
      return ({ names }) => (names.size === 0) === wanted;
    }
    case 'reference':
      return ({ names }) => [...names].some((name) => matchesName(context, value, name));
    case 'label':
    case 'label!': {
      const [name = '', wanted] = value.split(/=(.*)/s);
      return ({ image }) => {
        const { labels } = configOf(image);
        return (
          (Object.hasOwn(labels, name) && (wanted ?? labels[name]) === labels[name]) ===
          (key === 'label')
        );
      };
    }
    case 'before':
      return ({ image }) => createdAtOf(image) < timeOf(value);
    case 'since':
      return ({ image }) => createdAtOf(image) > timeOf(value);
    case 'until': {
      const ms = parseGoDuration(value);
      if (ms === undefined)
        throw new NotSimulatedError(`the filter ${filter}`, 'Give a duration, such as until=24h.');
      return ({ image }) => createdAtOf(image) < process.site.clock - ms;
    }
    default:
      throw invalid(key);
  }
}

/** Returns the fields for a time and an id that `images` and `history` share. */
function commonFields(
  { process, flavor, flags }: CommandContext,
  id: string,
  createdAt: number,
): JsonObject {
  const age = `${humanDuration(process.site.clock - createdAt)} ago`;
  return {
    CreatedAt: formatTime(createdAt).replace('T', ' ').replace('Z', ' +0000 UTC'),
    CreatedSince: age,
    ...(flavor === 'podman' && { Created: age }),
    ID: flags.has('no-trunc') || id === '<missing>' ? id : shortDigest(id),
  };
}

const sizeText = ({ flavor }: CommandContext, bytes: number): string =>
  flavor === 'docker' ? humanSize(bytes) : humanSize(bytes).replace(/[kMGT]?B$/, ' $&');

/** Returns one row for each tag of an image. Without any tag, the repository or both are `<none>`. */
function rowsOf(
  context: CommandContext,
  stored: StoredImage,
  patterns: readonly string[],
): JsonObject[] {
  const { engine } = context;
  const { id, image, names, repoDigests } = stored;
  const digests = new Map([...repoDigests].map(splitName));
  const tagged = [...names].filter(
    (name) => patterns.length === 0 || patterns.some((one) => matchesName(context, one, name)),
  );
  const untagged = [...digests.keys(), '<none>']
    .slice(0, 1)
    .map((repository) => [repository, '<none>'] as const);
  return (names.size === 0 && patterns.length === 0 ? untagged : tagged.map(splitName)).map(
    ([repository, Tag]) => ({
      Containers: engine.flavor === 'docker' ? 'N/A' : engine.containersOf(id).length,
      ...commonFields(context, id, createdAtOf(image)),
      Digest: digests.get(repository) ?? '<none>',
      ...(standInBuildOf(image) !== undefined && { Note: 'placeholder page' }),
      ...(image.standInFor !== undefined && { Note: 'stand-in' }),
      Repository: engine.images.displayName(repository),
      Size: sizeText(context, unpackedBytesOf(image)),
      Tag,
    }),
  );
}

const headings = {
  Comment: 'COMMENT',
  Containers: 'CONTAINERS',
  Created: 'CREATED',
  CreatedAt: 'CREATED AT',
  CreatedBy: 'CREATED BY',
  CreatedSince: 'CREATED',
  Digest: 'DIGEST',
  Note: 'NOTE',
  Repository: 'REPOSITORY',
  Size: 'SIZE',
  Tag: 'TAG',
};

function printRows(
  context: CommandContext,
  idHeading: string,
  fields: string,
  rows: readonly JsonObject[],
): void {
  const { process, flavor, flags } = context;
  const given = flags.value('format') || 'table';
  const format = given === 'table' ? (flags.has('quiet') ? '{{.ID}}' : tableOf(fields)) : given;
  const text = formatList(flavor, format, { ...headings, ID: idHeading }, rows);
  process.print(
    flags.has('noheading') && format.startsWith('table')
      ? text.slice(text.indexOf('\n') + 1)
      : text,
  );
}

function listImages(context: CommandContext): void {
  const { engine, flags, args } = context;
  const isReference = (filter: string) => filter.startsWith('reference=');
  const filters = flags.values('filter');
  const patterns = [
    ...args,
    ...filters.filter(isReference).map((filter) => filter.slice('reference='.length)),
  ];
  const tests = filters
    .filter((filter) => !isReference(filter))
    .map((filter) => parseImageFilter(context, filter));
  const rows = engine.images.all
    .filter((stored) => tests.every((test) => test(stored)))
    .toReversed()
    .sort((a, b) => createdAtOf(b.image) - createdAtOf(a.image))
    .flatMap((stored) => rowsOf(context, stored, patterns));
  const hasNotes = rows.some((row) => 'Note' in row);
  printRows(
    context,
    'IMAGE ID',
    `Repository Tag ${flags.has('digests') ? 'Digest ' : ''}ID CreatedSince Size${hasNotes ? ' Note' : ''}`,
    hasNotes ? rows.map((row) => ({ Note: '', ...row })) : rows,
  );
}

function showHistory(context: CommandContext): void {
  const { engine, flavor, flags, args } = context;
  checkPlatform(context);
  const { id, image } = engine.images.get(args[0] ?? '');
  const isRaw = flags.value('human') !== undefined && !flags.has('human');
  const rows = historyOf(image)
    .toReversed()
    .map(({ createdAt, createdBy, comment, layer }, index): JsonObject => {
      const line = [...createdBy.replaceAll(/[\t\n]/g, ' ')];
      const cut =
        flavor === 'docker' ? `${line.slice(0, 44).join('')}…` : `${line.slice(0, 42).join('')}...`;
      const bytes = layer?.sizeBytes ?? 0;
      return {
        Comment: comment,
        ...commonFields(context, index === 0 ? id : '<missing>', createdAt),
        ...(isRaw && { CreatedSince: formatTime(createdAt) }),
        CreatedBy: flags.has('no-trunc') || line.length <= 45 ? line.join('') : cut,
        Size: isRaw ? String(bytes) : humanSize(bytes),
      };
    });
  printRows(
    context,
    flavor === 'docker' ? 'IMAGE' : 'ID',
    'ID CreatedSince CreatedBy Size Comment',
    rows,
  );
}

const outputFlags = {
  ...listFormatFlag,
  'no-trunc': "Don't truncate output",
  'q,quiet': 'Print only IDs',
};

export const listCommands: readonly DockerCommand[] = [
  {
    names: ['images', 'image ls', 'image list'],
    usage: '[OPTIONS] [REPOSITORY[:TAG]]',
    summary: 'List images',
    flags: {
      ...outputFlags,
      // A build stores no intermediate images.
      'a,all': 'Include the images of single build steps',
      digests: 'Show digests',
      'f,filter=filter': 'Show only what matches KEY=value',
    },
    podmanFlags: { 'n,noheading': 'Do not print column headings' },
    notSimulated: 'tree history sort',
    argumentCount: [0, 1],
    completes: 'images',
    run: listImages,
  },
  {
    names: ['history', 'image history'],
    usage: '[OPTIONS] IMAGE',
    summary: 'List the steps that built an image',
    flags: {
      ...outputFlags,
      'H,human': 'Show ages and rounded sizes (default true)',
    },
    dockerFlags: { 'platform=string': 'Which platform to show, such as linux/amd64' },
    argumentCount: [1, 1],
    completes: 'images',
    run: showHistory,
  },
];
