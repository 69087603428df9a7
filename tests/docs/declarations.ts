/** Finds the declarations of settings in `src`: the exports of `flags.ts` and `*settings.ts` files. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SettingsDeclaration } from '../../src/lib/settings.ts';

export const root = path.resolve(import.meta.dirname, '../../src');

/** All files in `src`, relative to it. */
export const sourceFiles: readonly string[] = readdirSync(root, {
  recursive: true,
  encoding: 'utf8',
})
  .map((file) => file.replaceAll(path.sep, '/'))
  .filter((file) => /\.(ts|js|svelte|css)$/.test(file))
  .toSorted();

const isDeclarationFile = (file: string): boolean =>
  /(\/flags|[/-]settings)\.ts$/.test(file) && !/^(app|cli|lib)\//.test(file);

const isDeclaration = (value: unknown): value is SettingsDeclaration =>
  typeof value === 'object' && value !== null && 'simulated' in value && 'program' in value;

export interface FoundDeclaration extends SettingsDeclaration {
  readonly file: string;
  /** The name of the export. */
  readonly name: string;
}

async function declarationsIn(file: string): Promise<FoundDeclaration[]> {
  const exports: object = await import(pathToFileURL(path.join(root, file)).href);
  return Object.entries(exports).flatMap(([name, value]) =>
    [value].flat().flatMap((one) => (isDeclaration(one) ? [{ ...one, file, name }] : [])),
  );
}

export const declarations: readonly FoundDeclaration[] = (
  await Promise.all(sourceFiles.filter(isDeclarationFile).map(declarationsIn))
).flat();
