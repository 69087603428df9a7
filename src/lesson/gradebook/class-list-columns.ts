/** Finds the columns of a class list, by their headings or else by their content. */
import { wordsOf } from './name-forms.ts';

export type Sheet = readonly (readonly string[])[];

export interface ListColumns {
  /** The column of the whole name, or those of the given name and the family name. */
  readonly name: readonly number[];
  /** The student number first. */
  readonly ids: readonly number[];
  readonly email: number | undefined;
}

export interface ListLayout {
  /** The index of the first row of learners. */
  readonly start: number;
  /** Several if the list continues side by side, as on a sheet for printing. */
  readonly blocks: readonly ListColumns[];
  readonly isGuessed: boolean;
}

/** The headings in English, Chinese, German, French and Spanish, without spaces and accents. */
const headings = {
  given: /^(student)?((first|given)names?|forename|first|名|vorname|prenom|nombres?)$/,
  family: /^(student)?((last|family)name|surname|last|姓|姓氏|nachname|nomdefamille|apellidos?)$/,
  name: /^((student|learner|participant)s?(full)?(name)?|(full|sortable)?name|(学生|学员)?姓名|名字|学生|nom)$/,
  number:
    /^((student|learner|matriculation|registration|roll|id)(id|no|nr|number)|sisuserid|orgdefinedid|(学生)?学号|学工号|工号|学籍号|matrikel(nummer|nr)|idnummer|numero(d?etudiant|didentification))$/,
  otherId: /^(id|userid|username|(sis)?login(id)?|netid|用户名|[账帐]号|benutzername)$/,
  email:
    /^((student)?e?mail(address|adresse)?|(电子)?(邮箱|邮件)(地址)?|(adressede)?courriel|correo.*)$/,
};

/** Titles above the headings take at most this many rows. */
const maxTitleRows = 30;

/** Returns a sheet without the titles above its table: rows with one text, where most rows have several. */
export function withoutTitles(sheet: Sheet): Sheet {
  const isWide = (row: readonly string[]): boolean => row.filter((cell) => cell !== '').length > 1;
  return 2 * sheet.filter(isWide).length >= sheet.length
    ? sheet.slice(sheet.findIndex(isWide))
    : sheet;
}

/** Returns undefined if no row has the heading of a name. */
export function layoutByHeadings(sheet: Sheet): ListLayout | undefined {
  const layouts = sheet.slice(0, maxTitleRows).flatMap((row, i) => {
    const blocks = blocksOf(row);
    const column = blocks[0]?.name[0];
    // A column of roles has "Student" in every row.
    const isRepeated = [i - 1, i + 1].some(
      (near) => sheet[near]?.[column ?? 0] === row[column ?? 0],
    );
    return column === undefined || isRepeated ? [] : { start: i + 1, blocks, isGuessed: false };
  });
  const width = ({ blocks: [first] }: ListLayout): number =>
    first ? first.name.length + first.ids.length + Number(first.email !== undefined) : 0;
  return layouts.toSorted((a, b) => width(b) - width(a))[0];
}

function blocksOf(row: readonly string[]): ListColumns[] {
  // "姓名 Name" and "Name (姓名)" have one heading in two languages.
  const texts = row.map((cell) => {
    const text = wordsOf(cell).join('');
    return [text, text.replaceAll(/\P{sc=Han}/gu, '')];
  });
  const find = (role: keyof typeof headings): number[] =>
    texts.flatMap((forms, i) => (forms.some((form) => headings[role].test(form)) ? i : []));
  const [given, name] = [find('given')[0], find('name')[0]];
  // Beside "Vorname" or "Prénom", "Name" and "Nom" are the family name.
  const family = find('family')[0] ?? name;
  const parts =
    given !== undefined && family !== undefined ? [given, family] : [name ?? family ?? given];
  const columns = parts.filter((column) => column !== undefined);
  const [first] = columns;
  if (first === undefined) return [];
  const shifts = row.flatMap((cell, i) => (i >= first && cell === row[first] ? i - first : []));
  const inFirstBlock = (column: number): boolean => row.indexOf(row[column] ?? '') === column;
  const ids = [...find('number'), ...find('otherId')].filter(inFirstBlock);
  const [email] = find('email');
  return shifts.map((shift) => ({
    name: columns.map((column) => column + shift),
    ids: ids.map((column) => column + shift),
    email: email === undefined ? undefined : email + shift,
  }));
}

export const isEmail = (text: string): boolean => /^[^\s@]+@[^\s@]+$/.test(text);
export const isNumber = (text: string): boolean => /^[\w./-]+$/.test(text) && /\d/.test(text);

/** Returns undefined if no column looks like names. */
export function layoutByContent(sheet: Sheet): ListLayout | undefined {
  const width = Math.max(0, ...sheet.map(({ length }) => length));
  const columns = Array.from({ length: width }, (_, i) => sheet.map((row) => row[i] ?? ''));
  const mostly = (test: (cell: string, row: number) => boolean): number[] =>
    columns.flatMap((cells, i) => (cells.filter(test).length > cells.length / 2 ? i : []));
  const distinct = (column: number): number => new Set(columns[column]).size / sheet.length;
  const [email] = mostly(isEmail);
  // Shorter numbers count the rows, or are marks.
  const ids = mostly((cell) => isNumber(cell) && cell.length > 3).filter((i) => distinct(i) > 0.9);
  const texts = mostly((cell) => /\p{L}/u.test(cell) && !/[\d@]/.test(cell));
  const [first, second] = texts.filter((i) => distinct(i) > 0.5);
  if (first === undefined) return undefined;
  const isSplit =
    second === first + 1 && mostly((cell) => !/[ \p{sc=Han}]/u.test(cell)).includes(first);
  const [top = []] = sheet;
  const isFilled = (column: number | undefined, test: (cell: string) => boolean): boolean =>
    column === undefined || top[column] === '' || test(top[column] ?? '');
  // The first row has headings in another language if it has words above numbers or addresses.
  const start = isFilled(ids[0], isNumber) && isFilled(email, isEmail) ? 0 : 1;
  const name = isSplit ? [first, second] : [first];
  return { start, blocks: [{ name, ids: ids.slice(0, 1), email }], isGuessed: true };
}
