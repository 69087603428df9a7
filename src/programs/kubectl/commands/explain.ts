/** `kubectl explain`: prints the server's OpenAPI v3 schemas as text. */
import type { JsonObject } from '../../../lib/json.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command } from '../command.ts';
import type { Context } from '../context.ts';
import { type Resource, findResource } from '../discovery.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { explainHelp } from '../help/explain.ts';
import { noteNewerField } from '../newer-api.ts';
import { type Schema, explainField } from './explain-text.ts';

export const explain = command(explainHelp, function* (context, { args }, flags) {
  const [word] = args;
  if (word === undefined) {
    throw cmdError(
      'You must specify the type of resource to explain. ' +
        'Use "kubectl api-resources" for a complete list of supported resources.',
    );
  }
  if (args.length > 1) throw cmdError('We accept only this format: explain RESOURCE');
  const maxDepth = flags['max-depth'];
  if (maxDepth > 0 && !flags.recursive) throw cmdError('--max-depth requires --recursive');
  if (maxDepth < 0) throw cmdError('--max-depth must be non-negative');
  if (word.startsWith('.') || word.includes('..') || word.includes('[')) {
    throw cmdError('invalid jsonpath syntax, first node must be field node');
  }
  const { resource, path } = yield* find(context, word, flags['api-version']);
  if (flags.output !== 'plaintext' && flags.output !== 'plaintext-openapiv2') {
    throw cmdError(`unrecognized format: ${flags.output}`);
  }
  const schemas = yield* schemasOf(context, resource);
  const schema = Object.values(schemas).find((one) =>
    one['x-kubernetes-group-version-kind']?.some(
      (gvk) =>
        gvk.group === resource.group &&
        gvk.version === resource.version &&
        gvk.kind === resource.kind,
    ),
  );
  const { group, version, kind } = resource;
  if (schema === undefined) {
    throw cmdError(
      `GVK map[group:${group} kind:${kind} version:${version}] not found in OpenAPI schema`,
    );
  }
  const text = explainField(schema, path, {
    schemas,
    isRecursive: flags.recursive,
    maxDepth: maxDepth || Infinity,
  });
  context.print(
    `${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n\n`,
  );
  if (text === undefined) {
    noteNewerField(context.process, context.connection.serverRelease, resource, path);
    throw cmdError(`field ${JSON.stringify(path.at(-1))} does not exist`);
  }
  context.print(`${text}\n`);
});

/** Splits `deployments.apps.spec.replicas` into a resource and a field path. */
function* find(context: Context, word: string, apiVersion: string) {
  const parts = word.replace(/\.$/, '').split('.');
  const [name = '', ...fields] = parts;
  const base = yield* context.lookUp((resources) => findResource(resources, name));
  // kubectl prints the mapper's error here without the `error: ` prefix.
  if (base === undefined) {
    throw new CommandError(`the server doesn't have a resource type ${JSON.stringify(name)}`);
  }
  if (apiVersion !== '') {
    const [version = '', group = ''] = apiVersion.split('/').reverse();
    const wanted = (yield* context.resources()).find(
      (one) => one.group === group && one.version === version && one.kind === base.kind,
    );
    if (wanted === undefined) {
      throw cmdError(`couldn't find resource for "${group}/${version}, Resource=${base.plural}"`);
    }
    return { resource: wanted, path: fields };
  }
  const groupParts = base.group === '' ? [] : base.group.split('.');
  const isGrouped = groupParts.length > 0 && groupParts.every((part, i) => fields[i] === part);
  return { resource: base, path: isGrouped ? fields.slice(groupParts.length) : fields };
}

function* schemasOf(
  context: Context,
  { group, version }: Resource,
): Coroutine<Readonly<Record<string, Schema>>> {
  const index = yield* context.request({ path: '/openapi/v3', query: { timeout: '32s' } });
  const key = group === '' ? `api/${version}` : `apis/${group}/${version}`;
  const paths = (index['paths'] ?? {}) as Readonly<Record<string, { serverRelativeURL?: string }>>;
  const url = paths[key]?.serverRelativeURL;
  if (url === undefined) {
    throw cmdError(`couldn't find resource for "${group === '' ? '' : `${group}/`}${version}"`);
  }
  const [path = '', query = ''] = url.split('?');
  const pairs = query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => pair.split('=') as [string, string]);
  const document = yield* context.request({ path, query: Object.fromEntries(pairs) });
  const components = (document['components'] ?? {}) as JsonObject;
  return (components['schemas'] ?? {}) as unknown as Readonly<Record<string, Schema>>;
}
