import { describe, expect, it } from 'vitest';
import { Files } from '../../../host/files/files.ts';
import { formatExcerpt } from './build-error.ts';
import { expand } from './expand.ts';
import { FileSource } from './file-source.ts';
import { parseDockerfile } from './instructions.ts';
import { diffFiles } from './layer-changes.ts';
import { lintDockerfile } from './lint.ts';
import { parseIgnoreFile } from './patterns.ts';
import { planBuild } from './plan.ts';

const lastOf = (text: string) => parseDockerfile(text).stages.at(-1)?.instructions.at(-1);
const plan = (text: string, target?: string) => planBuild(parseDockerfile(text), new Map(), target);

describe('the Dockerfile parser', () => {
  it.each([
    ['run echo a', { keyword: 'RUN', args: ['echo a'], isJson: false }],
    ['RUN a \\\n  # note\n\n  && b \\  \n c', { args: ['a   && b  c'], line: 2, endLine: 6 }],
    ['RUN echo a # b', { args: ['echo a # b'] }],
    ['CMD ["a", "b c"]', { args: ['a', 'b c'], isJson: true }],
    ["CMD ['a']", { args: ["['a']"], isJson: false }],
    ['COPY --chown="1:2" a  b /c/', { args: ['a', 'b', '/c/'], flags: ['--chown=1:2'] }],
    ['ENV A b  c', { pairs: [['A', 'b  c']] }],
    [
      'ENV A="b c" D=e\\ f',
      {
        pairs: [
          ['A', '"b c"'],
          ['D', 'e\\ f'],
        ],
      },
    ],
    [
      'ARG A B=',
      {
        pairs: [
          ['A', undefined],
          ['B', ''],
        ],
      },
    ],
    [
      'RUN <<EOF\n# a\n\nb\nEOF',
      { heredocs: [{ content: '# a\n\nb\n', expands: true }], endLine: 6 },
    ],
    ['COPY <<-"A" /a\n\tx\n\tA', { heredocs: [{ name: 'A', content: 'x\n', expands: false }] }],
    ['RUN cat << A >a\nx\nA', { heredocs: [{ content: 'x\n' }] }],
    ['RUN echo "a <<B" <<<c', { heredocs: [] }],
  ])('reads %j', (line, expected) => {
    expect(lastOf(`FROM a\n${line}\n`)).toMatchObject(expected);
  });

  it('accepts the escape directive only at the top', () => {
    expect(lastOf('# ESCAPE = `\nFROM a\nRUN b `\nc\\')?.args).toEqual(['b c\\']);
    expect(lastOf('# note\n# escape=`\nFROM a\nRUN b \\\nc')?.args).toEqual(['b c']);
  });

  it.each([
    ['', 'the Dockerfile cannot be empty'],
    ['# only a comment', 'file with no instructions'],
    ['RUN a', 'no build stage in current context'],
    ['FORM a', 'dockerfile parse error on line 1: unknown instruction: FORM (did you mean FROM?)'],
    ['FROM a # b c', 'FROM requires either one or three arguments'],
    ['FROM a AS 1b', 'invalid name for build stage: "1b"'],
    ['FROM a\nCOPY .', 'on line 2: COPY requires at least two arguments'],
    ['FROM a\nCOPY --form=b . .', 'unknown flag: --form (did you mean from?)'],
    ['FROM a\nENV A', 'ENV must have two arguments'],
    ['FROM a\nENV A=b c', `can't find = in "c"`],
    ['FROM a\nCMD ["a", 1]', 'arrays must be comprised of strings only'],
    ['FROM a\nRUN <<EOF\na', 'unterminated heredoc'],
    ['FROM $A', 'base name ($A) should not be blank'],
    ['FROM Nginx', 'repository name (library/Nginx) must be lowercase'],
    ['FROM a AS b\nCOPY --from=b . .', 'circular dependency detected on stage: b'],
    ['FROM --platform=linux/arm64 a', 'does not simulate the platform linux/arm64'],
  ])('refuses %j', (text, message) => {
    expect(() => plan(text)).toThrow(message);
  });

  it('plans only the stages that the target needs', () => {
    const text =
      'ARG V=1\nFROM x:$V AS a\nFROM y AS b\nFROM A AS c\nFROM scratch\nCOPY --from=2 . .';
    expect(plan(text).stages.map(({ index }) => index)).toEqual([0, 2, 3]);
    expect([...plan(text, 'a').origins.values()]).toEqual(['x:1']);
    expect(() => plan(text, 'release')).toThrow('target stage "release" could not be found');
  });

  it('warns as BuildKit does, unless a check is skipped', () => {
    const rules = (text: string) =>
      lintDockerfile(parseDockerfile(text)).map((each) => each.split(':')[0]);
    const text = 'FROM a as b\nENV A b\nCMD c';
    expect(rules(text)).toEqual(['FromAsCasing', 'LegacyKeyValueFormat', 'JSONArgsRecommended']);
    expect(rules(`# check=skip=all\n${text}`)).toEqual([]);
    expect(() => rules(`# check=error=true\n${text}`)).toThrow('lint violation');
  });

  it('shows two lines on each side of an error', () => {
    const rows = formatExcerpt('Dockerfile', 'a\nb\nc\nd\ne\nf\ng', { line: 4, endLine: 4 }).split(
      '\n',
    );
    expect(rows.slice(2, -2)).toEqual([
      '   2 |     b',
      '   3 |     c',
      '   4 | >>> d',
      '   5 |     e',
      '   6 |     f',
    ]);
  });
});

describe('variable expansion', () => {
  const variables = new Map(Object.entries({ A: 'a.b.c', E: '' }));
  it.each([
    ['$A/${A}x$U', 'a.b.c/a.b.cx'],
    [`'$A' "$A" \\$A $`, '$A a.b.c $A $'],
    ['${E:-d} ${E-d} ${U-${A}}', 'd  a.b.c'],
    ['${A:+x}${E:+y}${E+z}', 'xz'],
    ['${A#*.} ${A##*.} ${A%.*} ${A%%.*}', 'b.c c a.b a'],
    ['${A/./-} ${A//./-}', 'a-b.c a-b-c'],
  ])('expands %s', (text, expected) => {
    expect(expand(text, variables)).toBe(expected);
  });

  it.each([
    ['${A', "missing '}'"],
    ['"a', 'looking for matching double-quote'],
    ['${U:?}', 'U: is not allowed to be unset'],
    ['${A:1}', 'unsupported modifier (:1)'],
  ])('refuses %s', (text, message) => {
    expect(() => expand(text, variables)).toThrow(message);
  });

  it('keeps quotes and unknown variables in the name of a step', () => {
    expect(expand('echo "$A" $U', variables, '\\', 'display')).toBe('echo "a.b.c" $U');
  });
});

describe('the build context', () => {
  const names = 'a.log b.txt src/c.log src/d.js lib/keep lib/drop ../secret'.split(' ');
  const files = new Files(
    Object.fromEntries(names.map((name) => [`/app/${name}`.replace('/app/..', ''), name])),
  );
  files.link('/app/out', '/secret');
  const read = (ignore: string, path = '.') =>
    new FileSource(files, '/app', parseIgnoreFile(ignore))
      .read([path])
      .flatMap(({ entries }) =>
        entries.flatMap(([, entry]) => (entry.type === 'file' ? entry.text : [])),
      )
      .join(' ');

  it.each([
    ['*.log\nlib/', 'b.txt src/c.log src/d.js'],
    ['# note\n**/*.log\n/lib', 'b.txt src/d.js'],
    ['*\n!lib/keep', 'lib/keep'],
    ['!a.log\n[ab].*\n./s?c', 'lib/drop lib/keep'],
  ])('follows the .dockerignore %j', (ignore, expected) => {
    expect(read(ignore)).toBe(expected);
  });

  it('matches wildcards, and cannot be left', () => {
    expect(read('', '*/*.js')).toBe('src/d.js');
    expect(() => read('', '../secret')).toThrow('"/secret": not found');
    expect(() => read('', 'out')).toThrow('"/out": not found');
  });

  it('refuses more than 5,000 files', () => {
    const many = new Files(
      Object.fromEntries(Array.from({ length: 5_001 }, (_, i) => [`/${i}`, ''])),
    );
    expect(() => new FileSource(many).read(['.'])).toThrow("Kubarium's limit of 5,000 files");
  });
});

it('a layer has what a container changed and deleted, without its mounts', () => {
  const table = { '/a/same': '1', '/a/edited': '1', '/a/mode': '1', '/gone/x': '1' };
  const after = new Files(table);
  after.write('/a/edited', '2');
  after.setAttributes('/a/mode', { mode: 0o700 });
  after.remove('/gone');
  after.mount('/root/.cache/pip', new Files({ '/x': '1' }));
  const { entries, deleted } = diffFiles(new Files(table), after, ['/root/.cache/pip']);
  expect([Object.keys(entries), deleted]).toEqual([['/a/edited', '/a/mode'], ['/gone']]);
});
