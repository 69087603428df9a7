/** Finds the imported files that Git ignores. Their owner keeps them out of what others get. */
import ignore, { type Ignore } from 'ignore';
import { foldersOf, type HomeFile } from '../file-import.ts';

/** These count as ignored unless a `.gitignore` says otherwise, because a folder may come without that of its repository. */
const usualRules = ['.env', '.env.*', '*.key', '*.pem', 'id_rsa', 'id_ecdsa', 'id_ed25519'];

const rulesOf = (lines: string | readonly string[]): Ignore =>
  ignore({ allowRelativePaths: true }).add(lines);

/** Returns the ignored paths. As on Windows and macOS, the rules disregard letter case. */
export function findIgnored(files: readonly HomeFile[]): Set<string> {
  const rules: (readonly [folder: string, rules: Ignore])[] = [['', rulesOf(usualRules)]];
  for (const { path, text } of files.toSorted((a, b) => a.path.length - b.path.length)) {
    if (!/(^|\/)\.gitignore$/.test(path)) continue;
    // PowerShell's `>` writes UTF-16. Git does not read that, but the author meant the rules.
    const lines = text.replace(/^(\ufeff|[\udcfe\udcff]{2})/, '').replaceAll('\0', '');
    rules.push([path.slice(0, -'.gitignore'.length), rulesOf(lines)]);
  }
  const known = new Map<string, boolean>();
  /** The rules of the nearest folder decide. */
  const matches = (path: string): boolean => {
    let isIgnored = known.get(path);
    if (isIgnored !== undefined) return isIgnored;
    isIgnored = false;
    for (const [folder, own] of rules) {
      if (path === folder || !path.startsWith(folder)) continue;
      const { ignored, unignored } = own.test(path.slice(folder.length));
      if (ignored || unignored) isIgnored = ignored;
    }
    known.set(path, isIgnored);
    return isIgnored;
  };
  return new Set(
    files
      .map(({ path }) => path)
      .filter((path) => foldersOf(path).some((folder) => matches(`${folder}/`)) || matches(path)),
  );
}
