// Types the keys of each case in cases.jsonl into the real vim, and stores the result in the case.
// Usage: node tests/vim/record.mjs. Cases that have a result are kept, unless you add --all.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const table = new URL('cases.jsonl', import.meta.url);
const files = JSON.parse(readFileSync(new URL('files.json', import.meta.url), 'utf8'));
const codes = { Esc: '\x1b', CR: '\r', BS: '\b', Tab: '\t' };

const toBytes = (keys) =>
  keys.replace(
    /<(Esc|CR|BS|Tab|C-.)>/g,
    (_, name) => codes[name] ?? String.fromCharCode(name.charCodeAt(2) & 31),
  );

/** Returns the file after the keys, with a § before the cursor. */
function record({ file, rc, keys }) {
  const home = mkdtempSync(join(tmpdir(), 'vim-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text);
  if (rc !== undefined) writeFileSync(join(home, '.vimrc'), rc);
  // Ubuntu's /etc/vim/vimrc has `syntax on`, and Debian's does not.
  execFileSync('vim', ['--not-a-term', '-n', '-i', 'NONE', '--cmd', 'syntax on', file], {
    cwd: home,
    env: { HOME: home, PATH: process.env.PATH, TERM: 'dumb', LANG: 'C.UTF-8' },
    input: toBytes(`${keys}<Esc>i§<Esc>:wq<CR>`),
    timeout: 20_000,
  });
  const result = readFileSync(join(home, file), 'utf8');
  rmSync(home, { recursive: true });
  return result;
}

const cases = readFileSync(table, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
for (const each of cases) {
  if (each.result === undefined || process.argv.includes('--all')) each.result = record(each);
}
writeFileSync(table, cases.map((each) => `${JSON.stringify(each)}\n`).join(''));
