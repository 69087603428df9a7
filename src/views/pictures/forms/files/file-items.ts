/** Draws files and folders. */
import { box, column, type Items, shrinking, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { changeOf, type FileReading, filesIn } from '../../read-files.ts';
import { chooseLines, contentOf, excerpt, type Line, shortPath } from './lines.ts';
import type { NamedFile, FileHost } from './places.ts';
import { card, cardGap, entries, fitted, line, type Sheet } from './sheet.ts';
import { isSecretVolume } from './volume-items.ts';

export const fileId = (place: FileHost, path: string): string => `${place.id}:${path}`;
const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const hasChanged = (reading: FileReading): boolean => filesIn(reading).some(changeOf);

/** @param isList whether a folder's files are one below the other, so that an arrow can leave each. */
export function fileItem(sheet: Sheet, place: FileHost, file: NamedFile, isList: boolean): Group {
  const { reading, label, keys } = file;
  if ((reading.now ?? reading.before)?.kind !== 'folder') return fileCard(sheet, place, file, true);
  const cards = reading.children
    .flatMap(filesIn)
    .filter(({ children }) => children.length === 0)
    .map((each) => {
      const name = each.path.slice(reading.path.length + 1);
      return fileCard(sheet, place, { reading: each, label: name, keys }, false);
    });
  const removedIn = reading.now ? undefined : 'removed';
  return box(
    'area',
    [
      line([fitted((length) => text('name', `${shortPath(label, length)}/`, { removedIn }))]),
      cards.length === 0
        ? text('caption', say('empty'))
        : entries(cards, isList ? {} : { columns: cards.length > 4 ? 2 : 1, wraps: 'rows' }),
    ],
    {
      id: fileId(place, reading.path),
      names: [reading.path, label],
      padding: 'slim',
      gap: cardGap,
    },
  );
}

function fileCard(sheet: Sheet, place: FileHost, file: NamedFile, isNamed: boolean): Group {
  const { reading, label, keys } = file;
  const { path, now, before, modifiedAt } = reading;
  const part = { id: fileId(place, path), names: [path, label, baseName(path)] };
  const change = changeOf(reading);
  const slash = (now ?? before)?.kind === 'folder' ? '/' : '';
  const title = fitted((length) =>
    text('value', shortPath(label, length) + slash, { removedIn: now ? undefined : change }),
  );
  if (!now && !before)
    return card([line([title, text('caption', say('missing'))])], { ...part, frame: 'outline' });
  const sign: Part = change ? sheet.sign(change, modifiedAt, say(`${change}File`, path)) : {};
  const isReadable = sheet.has('lines') && !isSecretVolume(place, path);
  const lines = isReadable ? chooseLines(reading, keys, isNamed) : [];
  const content = contentOf(now?.text ?? '');
  const word = change && (change !== 'changed' || lines.length === 0) && say(change);
  const details: Items = [
    sheet.has('kinds') && content && content !== 'binary' && text('caption', say(content)),
    now && sheet.has('size') && text('caption', sizeOf(now.text, now.bytes)),
    now && sheet.has('mode') && text('value', `${modeOf(now.mode)} ${now.owner || 'root'}`),
    !!word && text('caption', word, { tone: 'accent', addedIn: change, priority: 'medium' }),
  ];
  const excerpts = shrinking([8, 6, 4, 2], (count) => lineItems(lines, count, keys));
  return card([line([title, ...details], { wrapsFrom: 'low' }), lines.length > 0 && excerpts], {
    ...part,
    tone: change && (now ? 'accent' : 'quiet'),
    badge: sign.badge,
    addedIn: change === 'created' ? change : undefined,
  });
}

const sizeOf = (content: string, bytes: number) =>
  contentOf(content) === undefined && content.length >= bytes && content.endsWith('\n')
    ? say('lineCount', content.split('\n').length - 1)
    : `${Math.ceil(bytes / 1024)} KiB`;

const modeOf = (mode: number): string =>
  Array.from('rwxrwxrwx', (letter, index) => (mode & (0o400 >> index) ? letter : '-')).join('');

/** Keeps the changed lines first. */
function lineItems(all: readonly Line[], count: number, keys: readonly string[]): Group {
  const kept = all.toSorted((a, b) => Number(!a.change) - Number(!b.change)).slice(0, count);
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
    return fitted((length) => text('name', excerpt(whole, length, focus), part));
  });
  return column([...items, moreText(all.length - lines.length)], {
    align: 'start',
    padding: [8, 0],
    gap: 1,
  });
}
