/** The repository checks its own manners: walls, circles, determinism, sizes, names, lists. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Import, circles, importsOf } from './import-graph.ts';

/** Who may import whom. A folder sees itself and what is listed. */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  kernel: [],
  api: ['kernel'],
  host: ['kernel'],
  k8s: ['kernel', 'api', 'host'],
  images: ['kernel', 'host', 'api', 'k8s/client'],
  shell: ['kernel', 'host', 'api', 'k8s/client'],
  world: ['kernel', 'host', 'api', 'k8s', 'images', 'shell'],
  lesson: ['kernel', 'api', 'world'],
  worker: ['kernel', 'host', 'api', 'k8s', 'shell', 'world', 'lesson'],
  scene: ['kernel/fnv', 'worker/protocol'],
  app: [
    'kernel/fnv',
    'lib/json',
    'worker/protocol',
    'worker/director.worker',
    'worker/builtins',
    'worker/editor-yaml',
    'worker/saved',
    'scene',
  ],
  cli: ['kernel', 'host', 'api', 'k8s', 'shell', 'world', 'lesson', 'worker'],
};
/** Inside k8s programs meet only through the API: the import graph is the architecture diagram. */
const siblings: Readonly<Record<string, readonly string[]>> = {
  etcd: [],
  client: [],
  apiserver: ['etcd', 'client'],
  scheduler: ['client'],
  controllers: ['client'],
  kubelet: ['client'],
  'kube-proxy': ['client'],
  flannel: ['client'],
  'metrics-server': ['client'],
  'local-path': ['client'],
  'ingress-nginx': ['client'],
  'network-policies': ['client'],
  coredns: ['client'],
};
/** Banned in the simulation, each with what to use instead. */
const banned: readonly (readonly [RegExp, string])[] = [
  [/\bMath\.random\b/, 'site.random'],
  [/\bDate\.now\b|\bnew Date\(/, 'site.now, site.clock and kernel/calendar'],
  [/\basync\b|\bawait\b|\bPromise\b/, 'a coroutine'],
  [/\blocaleCompare\b|\bIntl\./, 'comparison by code units'],
  [/\bstructuredClone\b/, 'sharing frozen objects'],
  [/\bsetTimeout\b|\bsetInterval\b|\bqueueMicrotask\b/, 'site.after'],
];
const headless = new Set(['kernel', 'api', 'host', 'k8s', 'images', 'shell', 'world', 'lesson']);
/** Folders whose every file is named in their index. */
const listed = [
  'api/kinds',
  'shell/kubectl/commands',
  'scene/layers',
  'k8s/scheduler/plugins',
  'images',
  'world/invariants',
];
const vague = /^(utils?|helpers?|common|misc|manager)\.(ts|svelte)$/;

const read = (path: string) => readFileSync(path, 'utf8');
const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .filter((name) => /\.(ts|svelte)$/.test(name) && !name.includes('node_modules'))
  .toSorted();
const sources = files.filter((file) => !/(\.test\.ts|\/testing\.ts|\.gen\.ts)$/.test(file));
const part = (file: string, at: number) => file.split('/')[at] ?? '';
const within = (file: string, folder: string) => `${file}/`.startsWith(`${folder}/`);

/** What a file imports from src, without extension; types from what they are made of. */
const imports = (file: string): string[] =>
  importsOf(`src/${file}`).map(({ path }) => path.replace(/^src\//, '').replace(/\.\w+$/, ''));

describe('walls', () => {
  it.each(sources)('%s imports downwards only', (file) => {
    const own = part(file, 0);
    const allowed = [own, ...(mayImport[own] ?? [])];
    expect(imports(file).filter((path) => !allowed.some((ok) => within(path, ok)))).toEqual([]);
  });
  it.each(sources.filter((file) => within(file, 'k8s')))(
    '%s meets its siblings through the API',
    (file) => {
      const allowed = [part(file, 1), ...(siblings[part(file, 1)] ?? [])];
      const strangers = imports(file).filter(
        (path) => within(path, 'k8s') && !allowed.includes(part(path, 1)),
      );
      expect(strangers).toEqual([]);
    },
  );
});

/** As many files as may know each other's types; a shell's interpreter is made of so many. */
const circleMost = 6;

describe('circles', () => {
  const graph = (counts: (one: Import) => boolean) =>
    new Map(
      sources.map((file): [string, string[]] => [
        `src/${file}`,
        importsOf(`src/${file}`)
          .filter(counts)
          .map(({ path }) => path),
      ]),
    );
  it('no two files need each other to be loaded', () => {
    expect(circles(graph(({ sort }) => sort === 'value'))).toEqual([]);
  });
  it('a file can be read without knowing many others that know it', () => {
    const large = circles(graph(({ sort }) => sort !== 'later')).filter(
      ({ length }) => length > circleMost,
    );
    expect(large).toEqual([]);
  });
});

describe('what is there, and what is said to be', () => {
  const written = (folders: readonly string[]) =>
    folders.flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    );
  const all = [
    ...written(['src', 'tests', 'build', 'tools', 'bin', 'docs', 'lessons', 'public']),
    ...readdirSync('.'),
  ];
  const code = all.filter((file) => /\.(ts|svelte|mjs|js|html|css)$/.test(file));

  /** Each path, and what is left of it without its first folders: comments say where they stand. */
  const ends = new Set(
    all.flatMap((file) => file.split('/').map((_, i, parts) => parts.slice(i).join('/'))),
  );

  it('each source is used by another file than a test', () => {
    const used = new Set<string>();
    for (const file of code.filter((name) => !/^tests\/|\.test\.ts$/.test(name))) {
      for (const [, path = ''] of read(file).matchAll(/['"/](\.{1,2}\/[^'"?]+|src\/[^'"?]+)/g)) {
        used.add(path.startsWith('.') ? posix.join(posix.dirname(file), path) : path);
      }
    }
    // Declarations are found by the compiler alone.
    const unused = sources.filter((file) => !file.endsWith('.d.ts') && !used.has(`src/${file}`));
    expect(unused).toEqual([]);
  });

  it('comments and documents name files that are there', () => {
    const isThere = (file: string, path: string) =>
      ends.has(path) || existsSync(posix.join(posix.dirname(file), path));
    const missing = [...code, ...all.filter((file) => file.endsWith('.md'))].flatMap((file) => {
      const text = read(file);
      const prose = file.endsWith('.md')
        ? [text]
        : (text.match(/\/\*[\s\S]*?\*\/|\s\/\/ .*/g) ?? []);
      return [
        ...prose.join('\n').matchAll(/(?<![\w/:.@>}-])[\w.][\w./-]*\.(?:ts|svelte|mjs|md)\b/g),
      ]
        .filter(([path]) => !isThere(file, path))
        .map(([path]) => `${file}: ${path}`);
    });
    expect(missing).toEqual([]);
  });

  it('documents name folders that are there', () => {
    const isOurs = (path: string) =>
      ['.', 'src'].some((from) => existsSync(posix.join(from, path.split('/')[0] ?? '')));
    const missing = all
      .filter((file) => file.endsWith('.md'))
      .flatMap((file) =>
        [...read(file).matchAll(/`((?:[a-z][\w-]*\/)+[\w-]+)\/?`/g)]
          .map(([, path = '']) => path)
          .filter((path) => isOurs(path) && !ends.has(path) && !ends.has(`${path}.ts`))
          .map((path) => `${file}: ${path}`),
      );
    expect(missing).toEqual([]);
  });
});

describe('determinism', () => {
  it.each(sources.filter((file) => headless.has(part(file, 0))))('%s', (file) => {
    const found = banned.filter(([what]) => what.test(read(`src/${file}`)));
    expect(found.map(([, instead]) => `use ${instead}`)).toEqual([]);
  });
});

describe('what one can hold in mind', () => {
  it.each(sources)('%s', (file) => {
    expect(part(file, file.split('/').length - 1)).not.toMatch(vague);
    // Tables of data and dictionaries are exempt.
    if (/words\/|-data\.ts$|facts\.ts$/.test(file)) return;
    expect(read(`src/${file}`).split('\n').length).toBeLessThanOrEqual(501);
  });
});

describe('lists', () => {
  it.each(listed)('%s/index.ts names every file', (folder) => {
    const index = read(`src/${folder}/index.ts`);
    const needed = readdirSync(`src/${folder}`)
      .filter((name) => statSync(`src/${folder}/${name}`).isFile())
      .filter((name) => name.endsWith('.ts') && name !== 'index.ts' && !name.includes('.test.'));
    expect(
      needed.filter((name) => !index.includes(`./${name}`) && !isPartOfAnother(folder, name)),
    ).toEqual([]);
  });
});

/** A file that a listed one is made of need not be listed itself. */
const isPartOfAnother = (folder: string, name: string): boolean =>
  readdirSync(`src/${folder}`).some(
    (other) =>
      other.endsWith('.ts') &&
      other !== 'index.ts' &&
      other !== name &&
      !other.includes('.test.') &&
      read(`src/${folder}/${other}`).includes(`'./${name}'`),
  );

it('documents have one title each', () => {
  for (const path of ['README.md', 'src/ARCHITECTURE.md']) {
    expect(
      read(path)
        .replaceAll(/```[\s\S]*?```/g, '')
        .match(/^# /gm),
      path,
    ).toHaveLength(1);
  }
});
