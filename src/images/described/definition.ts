/** Turns a description into the definition of an image. */
import { executable, normalizePath } from '../../host/index.ts';
import { familiarName, parseReference } from '../../host/runtime/reference.ts';
import type { ImageDefinition, TagDefinition } from '../define-image.ts';
import { parseSystemSuffix } from '../system-suffix.ts';
import {
  fieldsOf,
  type ImageDescription,
  type ImageFields,
  programLineOf,
  type TextMap,
} from './description.ts';
import { describedProgram, isCodeFile, withInterpreter } from './program.ts';
import { parseBytes, parseDuration } from './rows.ts';
import { fillPlaceholders } from './variables.ts';
import { userLandContents } from '../user-lands.ts';
import { bundledPrograms } from '../bundled-programs.ts';

/** The bases that are not images of the registries. */
const bareBases = new Map<string, TagDefinition>([
  ['scratch', { userLand: 'scratch' }],
  ['distroless', { userLand: 'none' }],
  ['buildpack-deps', { userLand: 'debian-ps' }],
]);

/** Returns the fields that an image gets from its base, or undefined if there is no such base. */
export function findBaseDefinition(
  name: string,
  bases: readonly ImageDefinition[],
): TagDefinition | undefined {
  const reference = parseReference(name);
  if (bareBases.has(name) || typeof reference === 'string') return bareBases.get(name);
  const { repository, tag = 'latest' } = reference;
  const shortName = familiarName(repository);
  const common = bases.findLast((one) => one.repository === shortName);
  if (common === undefined) return undefined;
  const findTag = (wanted: string): TagDefinition | undefined =>
    common.tags[wanted] ?? common.laterTags?.()[wanted] ?? common.unlistedTag?.(wanted);
  const { plainTag, ...system } = parseSystemSuffix(repository, tag);
  const own = findTag(tag) ?? findTag(plainTag);
  const { digest: _digest, yieldsToStandIn: _yields, ...fields } = { ...common, ...own, ...system };
  return own && { ...fields, files: { ...bundledPrograms(repository, tag), ...fields.files } };
}

/** @param bases the images that a description can build on. */
export function definitionOf(
  description: ImageDescription,
  bases: readonly ImageDefinition[],
): ImageDefinition {
  const { image, tags, missingTags = [] } = description;
  const lazyTags: Record<string, TagDefinition> = {};
  // A session uses few of the tags, so each is built when it is read.
  for (const tag of tags === undefined ? ['latest'] : Object.keys(tags))
    Object.defineProperty(lazyTags, tag, {
      enumerable: true,
      get: () => tagDefinitionOf(description, tag, bases),
    });
  return { repository: image, missingTags, tags: lazyTags };
}

export const programPathOf = (name: string, workingDir: string): string =>
  normalizePath(name, name.includes('/') ? workingDir : '/usr/local/bin');

export function tagDefinitionOf(
  description: ImageDescription,
  tag: string,
  bases: readonly ImageDefinition[],
): TagDefinition {
  const fields = fieldsOf(description, description.tags?.[tag]);
  const base = findBaseDefinition(fields.base ?? 'alpine', bases) ?? {};
  const {
    workingDir = base.workingDir ?? '/',
    user = base.user ?? '',
    entrypoint,
    command,
  } = fields;
  const files: Record<string, string> = { ...base.files };
  const programs = { ...base.programs };
  if (workingDir !== '/') files[`${normalizePath(workingDir)}/`] = '';
  const userLand = userLandContents(base.userLand ?? 'none');
  if (fields.user !== undefined)
    Object.assign(files, missingAccounts(user, { ...userLand.files, ...files }));
  const hasMergedUsr = userLand.links?.['/bin'] !== undefined;
  for (const name of fields.tools ?? [])
    for (const directory of hasMergedUsr ? ['/usr/bin'] : ['/bin', '/usr/bin'])
      files[`${directory}/${name}`] = executable(name);
  const line = programLineOf(fields);
  if (line !== undefined) {
    const [name = '', ...words] = line;
    const path = programPathOf(name, workingDir);
    const program = describedProgram(description.image, tag, fields, line);
    const node = program.name === 'node' ? programs[path] : undefined;
    programs[path] = node ? withInterpreter(program, node, line) : program;
    files[path] = executable(program.name);
    for (const file of words.filter(isCodeFile))
      files[normalizePath(file, workingDir)] = "Kubarium does not have this program's code.\n";
  }
  for (const [path, text] of Object.entries(fields.files ?? {}))
    files[normalizePath(path, workingDir) + (path.endsWith('/') ? '/' : '')] = text;
  return {
    ...base,
    ...costsOf(fields, line === undefined ? base : {}),
    ...(line !== undefined && { ports: exposedPortsOf(fields), stopSignal: 'SIGTERM' }),
    // As in a Dockerfile, a new entry point drops the base's command.
    entrypoint: entrypoint ?? (line === undefined ? base.entrypoint : undefined) ?? [],
    command: command ?? (entrypoint?.length ? [] : (line ?? base.command ?? [])),
    env: { ...base.env, ...fields.env },
    workingDir,
    user,
    files,
    programs,
  };
}

const addedAccountId = 1001;

/** Returns the account files that need a line for the names in `user` or `user:group`. */
function missingAccounts(owner: string, files: TextMap): TextMap {
  const [user = '', group = user] = owner.split(':');
  const changed: Record<string, string> = {};
  for (const [path, name, rest] of [
    ['/etc/passwd', user, `${addedAccountId}::/:/bin/sh`],
    ['/etc/group', group, ''],
  ] as const) {
    const text = files[path] ?? '';
    if (!/^(\d*|root)$/.test(name) && !`\n${text}`.includes(`\n${name}:`))
      changed[path] = `${text}${name}:x:${addedAccountId}:${rest}\n`;
  }
  return changed;
}

const defaultMemoryBytes = 4_000_000;

/** @param inherited the base, if its program is the one that runs. */
function costsOf(
  { size, memory, startCpu, requestCpu }: ImageFields,
  inherited: TagDefinition,
): TagDefinition {
  return {
    ...(size !== undefined && { sizeBytes: parseBytes(size) ?? 0 }),
    memoryBytes: parseBytes(memory ?? '') ?? inherited.memoryBytes ?? defaultMemoryBytes,
    cpu: {
      ...inherited.cpu,
      ...(startCpu !== undefined && { startMs: parseDuration(startCpu) ?? 0 }),
      ...(requestCpu !== undefined && { requestMs: parseDuration(requestCpu) ?? 0 }),
    },
  };
}

const exposedPortsOf = ({
  ports = [],
  httpsPorts = [],
  env,
  defaults,
}: ImageFields): readonly number[] =>
  [...ports, ...httpsPorts]
    .map((port) => fillPlaceholders(String(port), (name) => env?.[name] ?? defaults?.[name]))
    .map((address) => Number(address.split(':').at(-1)))
    .filter((port) => port > 0);
