/** Draws files and folders. */
import { box, grid, type Items, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { changeOf, type FileReading, filesIn } from '../../read-files.ts';
import { chooseLines, contentOf, excerpt, type Line, shortPath } from './lines.ts';
import type { NamedFile, FileHost } from './places.ts';
import { card, line, type Sheet } from './sheet.ts';
import { isSecretVolume } from './volume-items.ts';

export const fileId = (place: FileHost, path: string): string => `${place.id}:${path}`;
const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const hasChanged = (reading: FileReading): boolean => filesIn(reading).some(changeOf);

/** @param isList whether a folder's files are one below the other, so that an arrow can leave each. */
export function fileItem(sheet: Sheet, place: FileHost, file: NamedFile, isList: boolean): Group {
  const { reading, keys } = file;
  const label = shortPath(file.label, sheet.density.lineLength);
  if ((reading.now ?? reading.before)?.kind !== 'folder')
    return fileCard(sheet, place, { ...file, label }, true);
  const { maxEntries, lineLength, isNarrow } = sheet.density;
  const all = reading.children.flatMap(filesIn).filter(({ children }) => children.length === 0);
  const changedFirst = all.toSorted((a, b) => Number(hasChanged(b)) - Number(hasChanged(a)));
  const count = all.length > maxEntries ? maxEntries - 1 : all.length;
  const cards = all
    .filter((each) => changedFirst.indexOf(each) < count)
    .map((each) => {
      const name = shortPath(each.path.slice(reading.path.length + 1), lineLength);
      return fileCard(sheet, place, { reading: each, label: name, keys }, false);
    });
  const columns = isList || isNarrow || count <= 4 ? 1 : 2;
  const note = all.length === 0 ? say('empty') : sayCommon('more', all.length - count);
  return box(
    'area',
    [
      line([text('name', `${label}/`, reading.now ? {} : { removedIn: 'removed' })]),
      grid(columns, [...cards, (count === 0 || count < all.length) && text('caption', note)], {
        gap: [6, 4],
      }),
    ],
    {
      id: fileId(place, reading.path),
      names: [reading.path, file.label],
      padding: [8, 6],
      gap: 4,
    },
  );
}

function fileCard(sheet: Sheet, place: FileHost, file: NamedFile, isNamed: boolean): Group {
  const { reading, label, keys } = file;
  const { path, now, before, modifiedAt } = reading;
  const part = { id: fileId(place, path), names: [path, label, baseName(path)] };
  if (!now && !before)
    return card(
      [
        line([text('value', label), text('caption', say('missing'))], {
          columns: sheet.density.isNarrow ? 1 : 2,
        }),
      ],
      {
        ...part,
        frame: 'outline',
      },
    );
  const change = changeOf(reading);
  const sign: Part = change ? sheet.sign(change, modifiedAt, say(`${change}File`, path)) : {};
  const isReadable = sheet.has('lines') && !isSecretVolume(place, path);
  const lines = isReadable ? chooseLines(reading, keys, isNamed) : [];
  const content = contentOf(now?.text ?? '');
  const name = (now ?? before)?.kind === 'folder' ? `${label}/` : label;
  const word =
    change && !sheet.density.isLeast && (change !== 'changed' || lines.length === 0) && say(change);
  const details: Items = [
    sheet.has('kinds') && content && content !== 'binary' && text('caption', say(content)),
    now && sheet.has('size') && text('caption', sizeOf(now.text, now.bytes)),
    now && sheet.has('mode') && text('value', `${modeOf(now.mode)} ${now.owner || 'root'}`),
    !!word && text('caption', word, { tone: 'accent', addedIn: change }),
  ];
  const title = text('value', name, { removedIn: now ? undefined : change });
  return card(
    [
      line([title, ...details], sheet.density.isLeast && { columns: 1, gap: 0 }),
      ...lineItems(sheet, lines, keys),
    ],
    {
      ...part,
      tone: change && (now ? 'accent' : 'quiet'),
      badge: sign.badge,
      addedIn: change === 'created' ? change : undefined,
    },
  );
}

const sizeOf = (content: string, bytes: number) =>
  contentOf(content) === undefined && content.length >= bytes && content.endsWith('\n')
    ? say('lineCount', content.split('\n').length - 1)
    : `${Math.ceil(bytes / 1024)} KiB`;

const modeOf = (mode: number): string =>
  Array.from('rwxrwxrwx', (letter, index) => (mode & (0o400 >> index) ? letter : '-')).join('');

function lineItems(sheet: Sheet, all: readonly Line[], keys: readonly string[]): Items {
  const { maxLines, lineLength } = sheet.density;
  const kept = all.toSorted((a, b) => Number(!a.change) - Number(!b.change)).slice(0, maxLines);
  const lines = all.filter((each) => kept.includes(each));
  const items = lines.map(({ text: whole, change }, index): Item => {
    const other = change && lines[index + (change === 'removed' ? 1 : -1)];
    const focus =
      other?.change && other.change !== change
        ? Array.from(whole).findIndex((letter, at) => letter !== other.text[at])
        : Math.max(0, ...keys.map((key) => whole.indexOf(key)));
    const part: Part = {
      names: keys.filter((key) => whole.includes(key)),
      ...(change === 'removed' && { removedIn: 'changed' }),
      ...(change === 'added' && { addedIn: 'changed', tone: 'accent' }),
    };
    return line([text('name', excerpt(whole, lineLength, focus), part)], { padding: [8, 0] });
  });
  const more = all.length - lines.length;
  return [...items, more > 0 && text('caption', sayCommon('more', more))];
}
