/** How a build includes files, bases and components. The tables are not recordings of kustomize. */
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { Files } from '../../../src/host/files/files.ts';
import { LimitError } from '../../../src/kernel/limits.ts';
import { CommandError } from '../../../src/lib/command-error.ts';
import { build } from '../../../src/programs/kubectl/kustomize/build.ts';

/** Paths below /app. A string is a file, and an object is a directory's kustomization. */
type Tree = Record<string, string | object>;

const bee = (name: string) => `{apiVersion: v1, kind: Bee, metadata: {name: ${name}}}\n`;
const component = (fields: object) => ({ kind: 'Component', ...fields });

const standardTree: Tree = {
  'a.yaml': bee('a'),
  'b.yaml': bee('b'),
  'empty.yaml': '',
  'twice.yaml': `${bee('a')}---\n${bee('a')}`,
  'broken.yaml': 'a: [',
  'text.yaml': 'text',
  'bare/notes': '',
  'd/a.yaml': bee('a'),
  '../base/c.yaml': bee('c'),
  '../base': { resources: ['c.yaml'] },
};

/** Returns the downloads and warnings, and then the error or each object's name and origin. */
function run(top: object, tree: Tree): string[] {
  const files = new Files();
  const root = { sortOptions: { order: 'fifo' }, buildMetadata: ['originAnnotations'], ...top };
  for (const [name, content] of Object.entries({ ...standardTree, ...tree, '.': root })) {
    const isFile = typeof content === 'string';
    const path = posix.join('/app', name, isFile ? '' : 'kustomization.yaml');
    files.makeDirectory(posix.dirname(path));
    files.write(path, isFile ? content : JSON.stringify(content));
  }
  const lines: string[] = [];
  const warn = (line: string) => lines.push(`warn ${line.split("'")[1]}`);
  const fetchUrl = (url: string) => {
    lines.push(`get ${url}`);
    return standardTree[posix.basename(url)] as string | undefined;
  };
  try {
    for (const { metadata } of build('.', { files, cwd: '/app', fetchUrl, warn }))
      lines.push(`${metadata.name} ${metadata.annotations['config.kubernetes.io/origin']}`);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    lines.push(error.message);
  }
  return lines;
}

// oxfmt-ignore
it.each([
  ['entries keep their order, and bases follow resources',
    { bases: ['a.yaml'], resources: ['./b.yaml', 'empty.yaml', '../base'] }, {},
    ['warn bases', 'b path: b.yaml\n', 'c path: ../base/c.yaml\n', 'a path: a.yaml\n']],
  ['a base changes only its own objects',
    { resources: ['b.yaml', 'd/'] }, { d: { resources: ['a.yaml', '../../base'], namePrefix: 'd-' } },
    ['b path: b.yaml\n', 'd-a path: d/a.yaml\n', 'd-c path: ../base/c.yaml\n']],
  ['a component changes all earlier objects',
    { resources: ['b.yaml'], components: ['d', 'e', 'e'] }, { d: component({ resources: ['a.yaml'] }), e: component({ namePrefix: 'e-' }) },
    ['e-e-b path: b.yaml\n', 'e-e-a path: d/a.yaml\n']],
  ['a base that is used twice warns twice',
    { resources: ['d', 'e'] }, { d: { bases: ['a.yaml'] }, e: { resources: ['../d'], namePrefix: 'e-' } },
    ['warn bases', 'warn bases', 'a path: d/a.yaml\n', 'e-a path: d/a.yaml\n']],
  ['downloads and warnings come in the order of the entries',
    { resources: ['http://x.test/b.yaml', 'd'], components: ['e'] }, { d: { bases: ['http://x.test/a.yaml'] }, e: component({ commonLabels: { a: 'b' } }) },
    ['get http://x.test/b.yaml', 'warn bases', 'get http://x.test/a.yaml', 'warn commonLabels', 'b path: http:/x.test/b.yaml\n', 'a path: d/http:/x.test/a.yaml\n']],
  ['a missing entry fails as a file and as a directory',
    { resources: ['lost'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from 'lost': evalsymlink failure on '/app/lost' : lstat /app/lost: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '/app/lost' : lstat /app/lost: no such file or directory"]],
  ['an empty entry fails',
    { resources: [''] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from '': '/app' must resolve to a file': new root cannot be empty"]],
  ['a file outside the root fails',
    { resources: ['../base/c.yaml'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from '../base/c.yaml': security; file '/base/c.yaml' is not in or below '/app'': must build at directory: '/base/c.yaml': file is not directory"]],
  ['an absolute directory fails',
    { resources: ['/base'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from '/base': '/base' must resolve to a file': new root '/base' cannot be absolute"]],
  ['a repository needs git',
    { resources: ['git@x.test:a'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from 'git@x.test:a': evalsymlink failure on '/app/git@x.test:a' : lstat /app/git@x.test:a: no such file or directory': no 'git' program on path: exec: \"git\": executable file not found in $PATH"]],
  ['invalid YAML fails only as a file',
    { resources: ['broken.yaml'] }, {},
    ["error: accumulating resources: accumulating resources from 'broken.yaml': MalformedYAMLError: yaml: line 1: did not find expected node content in File: broken.yaml"]],
  ['invalid YAML from a URL fails only as a file',
    { resources: ['http://x.test/broken.yaml'] }, {},
    ['get http://x.test/broken.yaml', "error: accumulating resources: accumulating resources from 'http://x.test/broken.yaml': MalformedYAMLError: yaml: line 1: did not find expected node content in File: http://x.test/broken.yaml"]],
  ['a directory replaces a URL with invalid YAML',
    { resources: ['http://x.test/broken.yaml'] }, { 'http:/x.test/broken.yaml': { resources: ['../../../../base'] } },
    ['get http://x.test/broken.yaml', 'c path: ../base/c.yaml\n']],
  ['a directory does not replace a missing URL',
    { resources: ['http://x.test/lost'] }, { 'http:/x.test/lost': { namePrefix: 'x' } },
    ['get http://x.test/lost', "error: accumulating resources: accumulating resources from 'http://x.test/lost': HTTP Error: status code 404 (Not Found)"]],
  ['a name with "HTTP Error" fails only as a file',
    { resources: ['HTTP Error'] }, {},
    ["error: accumulating resources: accumulating resources from 'HTTP Error': evalsymlink failure on '/app/HTTP Error' : lstat /app/HTTP Error: no such file or directory"]],
  ['a name with "MalformedYAMLError" fails only as a file',
    { resources: ['MalformedYAMLError'] }, {},
    ["error: accumulating resources: accumulating resources from 'MalformedYAMLError': evalsymlink failure on '/app/MalformedYAMLError' : lstat /app/MalformedYAMLError: no such file or directory"]],
  ['a file without objects fails',
    { resources: ['text.yaml'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from 'text.yaml': missing Resource metadata': must build at directory: '/app/text.yaml': file is not directory"]],
  ['a repeated id in one file wins over one across files',
    { resources: ['a.yaml', 'twice.yaml'] }, {},
    ["error: accumulating resources: accumulation err='may not add resource with an already registered id: Bee.v1.[noGrp]/a.[noNs]': must build at directory: '/app/twice.yaml': file is not directory"]],
  ['a repeated id ends the build before later entries are read',
    { resources: ['a.yaml', 'a.yaml', 'http://x.test/lost', 'd'] }, { d: { bases: ['lost'] } },
    ["error: accumulating resources: accumulation err='merging resources from 'a.yaml': may not add resource with an already registered id: Bee.v1.[noGrp]/a.[noNs]': must build at directory: '/app/a.yaml': file is not directory"]],
  ['a base may not repeat an id',
    { resources: ['a.yaml', 'd'] }, { d: { resources: ['a.yaml'] } },
    ["error: accumulating resources: accumulation err='accumulating resources from 'd': '/app/d' must resolve to a file': recursed merging from path '/app/d': may not add resource with an already registered id: Bee.v1.[noGrp]/a.[noNs]"]],
  ['a base needs a kustomization',
    { resources: ['bare'] }, {},
    ["error: accumulating resources: accumulation err='accumulating resources from 'bare': '/app/bare' must resolve to a file': couldn't make target for path '/app/bare': unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/app/bare'"]],
  ['a component is no base, but warns first',
    { resources: ['d'] }, { d: component({ bases: ['lost'] }) },
    ['warn bases', "error: accumulating resources: accumulation err='accumulating resources from 'd': '/app/d' must resolve to a file': expected kind != 'Component' for path '/app/d'"]],
  ['a cycle fails',
    { resources: ['d'] }, { d: { resources: ['..'] } },
    ["error: accumulating resources: accumulation err='accumulating resources from 'd': '/app/d' must resolve to a file': recursed accumulation of path '/app/d': accumulating resources: accumulation err='accumulating resources from '..': '/app' must resolve to a file': cycle detected: candidate root '/app' contains visited root '/app/d'"]],
  ['an HTTP error in a base has the context of that base',
    { resources: ['d'] }, { d: { resources: ['http://x.test/lost'] } },
    ['get http://x.test/lost', "error: accumulating resources: accumulation err='accumulating resources from 'd': '/app/d' must resolve to a file': recursed accumulation of path '/app/d': accumulating resources: accumulating resources from 'http://x.test/lost': HTTP Error: status code 404 (Not Found)"]],
  ['a late error in a base wins over the next entry',
    { resources: ['d', 'lost'] }, { d: { transformers: ['e.yaml'] }, 'd/e.yaml': 'a: [' },
    ["error: accumulating resources: accumulation err='accumulating resources from 'd': '/app/d' must resolve to a file': recursed accumulation of path '/app/d': accumulating resources from 'e.yaml': MalformedYAMLError: yaml: line 1: did not find expected node content in File: e.yaml"]],
  ['a missing component fails',
    { components: ['lost'] }, {},
    ["error: accumulating components: loader.New \"must build at directory: not a valid directory: evalsymlink failure on '/app/lost' : lstat /app/lost: no such file or directory\""]],
  ['a file is no component',
    { components: ['a.yaml'] }, {},
    ["error: accumulating components: loader.New \"must build at directory: '/app/a.yaml': file is not directory\""]],
  ['a base is no component, but warns first',
    { components: ['d'] }, { d: { bases: ['lost'] } },
    ['warn bases', "error: accumulating components: accumulateDirectory: \"expected kind 'Component' for path '/app/d' but got 'Kustomization'\""]],
  ['each component quotes the error inside it',
    { components: ['d'] }, { d: component({ components: ['../e'] }), e: { kind: 'Bee', namePrefix: 'e' } },
    ["error: accumulating components: accumulateDirectory: \"recursed accumulation of path '/app/d': accumulating components: accumulateDirectory: \\\"couldn't make target for path '/app/e': Failed to read kustomization file under /app/e:\\\\nkind should be Kustomization or Component\\\"\""]],
  ['an error of a generator wins over a component',
    { generators: ['broken.yaml'], components: ['d'] }, { d: component({ bases: ['lost'] }) },
    ["error: loading generator plugins: accumulating resources from 'broken.yaml': MalformedYAMLError: yaml: line 1: did not find expected node content in File: broken.yaml"]],
  ['a directory can hold transformers',
    { resources: ['a.yaml'], transformers: ['d'] }, { d: { resources: ['t.yaml'] }, 'd/t.yaml': '{apiVersion: builtin, kind: PrefixTransformer, metadata: {name: t}, prefix: t-, fieldSpecs: [{path: metadata/name}]}' },
    ['t-a path: a.yaml\n']],
])('%s', (_, top, tree, expected) => {
  expect(run(top, tree)).toEqual(expected);
});

it.each([
  ['resources', 'Kustomization', 'Component'],
  ['components', 'Component', 'Kustomization'],
])('%s nest 100 deep, and a wrong kind wins over that limit', (field, kind, wrongKind) => {
  const nest = (depth: number, lastKind: string) => {
    const tree: Tree = { [`d${depth}`]: { kind: lastKind, namePrefix: 'x' } };
    for (let i = 1; i < depth; i++)
      tree[`d${i}`] =
        i < depth - 2
          ? { resources: [`../d${i + 1}`] }
          : { kind: i === depth - 1 ? kind : undefined, [field]: [`../d${i + 1}`] };
    return run({ resources: ['d1'] }, tree);
  };
  expect(nest(100, kind)).toEqual([]);
  expect(() => nest(101, kind)).toThrow(new LimitError(100, 'levels of nesting'));
  expect(nest(101, wrongKind)[0]).toContain('expected kind');
});

it('builds more directories than are loaded at once', () => {
  const names = Array.from({ length: 250 }, (_, i) => `d${i}`);
  const tree = names.map((name) => [name, { resources: ['../../base'], namePrefix: name }]);
  expect(run({ resources: names }, Object.fromEntries(tree))).toEqual(
    names.map((name) => `${name}c path: ../base/c.yaml\n`),
  );
});

it('finds a cycle by the path to a directory, also at its second use', () => {
  const tree = {
    d: { namePrefix: 'd' },
    e: { resources: ['../d'] },
    'd/f': { resources: ['../../e'] },
  };
  expect(run({ resources: ['e', 'd/f'] }, tree)[0]).toContain(
    "candidate root '/app/d' contains visited root '/app/d/f'",
  );
});

it('reports the first error, although symbolic links make the tree endless', () => {
  const files = new Files();
  files.makeDirectory('/app');
  files.write('/app/kustomization.yaml', 'resources: [lost, a, b]');
  for (const name of ['a', 'b']) files.link(`/app/${name}`, '/app');
  const options = { files, cwd: '/app', fetchUrl: () => undefined, warn: () => {} };
  expect(() => build('.', options)).toThrow("accumulating resources from 'lost'");
});
