/** Reads the tables of manual pages. */
import { builtinPages, commandPages } from './shell-pages.ts';
import { systemPages } from './system-pages.ts';

export interface ManualEntry {
  /** The arguments, without the command's name. */
  readonly synopsis: string;
  readonly summary: string;
  readonly details: readonly string[];
  readonly isBuiltin: boolean;
}

/** Parses a table. A page is a line `NAME,ALIAS SYNOPSIS :: SUMMARY`, with indented details below. */
function parsePages(table: string): (readonly [string, ManualEntry])[] {
  return table
    .trim()
    .split(/\n(?=\S)/)
    .flatMap((page) => {
      const [head = '', ...details] = page.split('\n  ');
      const [, names = '', synopsis = '', summary = ''] = /^(\S+) ?(.*) :: (.*)/.exec(head) ?? [];
      const entry = { synopsis, summary, details, isBuiltin: table === builtinPages };
      return names.split(',').map((name) => [name, entry] as const);
    });
}

let entries: ReadonlyMap<string, ManualEntry> | undefined;

/** Returns the manual's entries by command name. */
export const manualEntries = (): ReadonlyMap<string, ManualEntry> =>
  (entries ??= new Map([builtinPages, commandPages, systemPages].flatMap(parsePages)));
