/** `npm init`, `ls`, `config` and `cache`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { limitError, npmError } from './errors.ts';
import { includedDependencies } from './node-modules.ts';
import { packageIdOf, type Project } from './project.ts';
import { userConfigPath } from './settings.ts';

export function* init(project: Project, [template]: readonly string[]): Coroutine {
  const { process, settings, root } = project;
  if (template !== undefined) throw limitError('npmPackage', { names: `create-${template}` });
  if (!settings.isOn('yes') && !settings.isOn('force'))
    throw limitError('notSimulated', { what: '"npm init" without -y' });
  const sources = process.files.list(root)?.filter((name) => name.endsWith('.js')) ?? [];
  const manifest = {
    name: project.folderName.toLowerCase().replaceAll(' ', '-'),
    version: '1.0.0',
    description: '',
    main: sources.includes('index.js') ? 'index.js' : (sources[0] ?? 'index.js'),
    scripts: {
      test: 'echo "Error: no test specified" && exit 1',
      ...(sources.includes('server.js') && { start: 'node server.js' }),
    },
    keywords: [],
    author: '',
    license: 'ISC',
    ...project.readJson('package.json'),
  };
  project.writeJson('package.json', manifest);
  const text = JSON.stringify(manifest, undefined, 2);
  project.log(`Wrote to ${project.pathOf('package.json')}:\n\n${text}\n\n\n`);
}

export function* list(project: Project, names: readonly string[]): Coroutine {
  const { process, settings, root } = project;
  if (settings.isOn('global') || (settings.get('depth') ?? '0') !== '0')
    throw limitError('notSimulated', { what: '"npm ls" of global or indirect packages' });
  const manifest = project.readJson('package.json') ?? {};
  const id = packageIdOf(manifest) ?? `${project.folderName}@`;
  const rows = includedDependencies(project, manifest)
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, range }) => ({
      name,
      range,
      version: project.versionIn(`node_modules/${name}`),
    }));
  const lines = rows.map(({ name, range, version }, index) => {
    const label = version ? `${name}@${version}` : `UNMET DEPENDENCY ${name}@${range}`;
    return `${index === rows.length - 1 ? '└' : '├'}── ${label}`;
  });
  process.print(`${id} ${root}\n${lines.join('\n') || '└── (empty)'}\n\n`);
  const problems = rows
    .filter(({ version }) => version === undefined)
    .map(({ name, range }) => `missing: ${name}@${range}, required by ${id}`);
  if (problems.length > 0) throw npmError(['code ELSPROBLEMS', ...problems]);
}

export function* config(project: Project, words: readonly string[]): Coroutine {
  const { process, settings } = project;
  const [verb, first = '', second = ''] = words;
  const [name = '', value = second] = first.split(/=(.*)/s);
  if (name === '' || (verb !== 'get' && verb !== 'set'))
    throw limitError('notSimulated', { what: `"${['npm config', ...words].join(' ')}"` });
  if (verb === 'get')
    return process.print(`${name === 'registry' ? settings.registry : settings.get(name)}\n`);
  const path = userConfigPath(process);
  const lines = process.files.read(path)?.match(/.+/g) ?? [];
  const others = lines.filter((line) => line.split('=')[0]?.trim() !== name);
  project.write(path, [...others, `${name}=${value}\n`].join('\n'));
}

/** The cache is always empty, so cleaning it changes nothing. */
export function* cache({ settings }: Project, [verb = '']: readonly string[]): Coroutine {
  if (!/^(clean|clear|rm)$/.test(verb))
    throw limitError('notSimulated', { what: `"npm cache ${verb}"` });
  if (!settings.isOn('force'))
    throw npmError(['To delete the entire cache, rerun this command with --force.']);
}
