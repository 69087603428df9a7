/** `kubectl api-resources` and `api-versions`. Follows kubectl pkg/cmd/apiresources. */
import { incompleteDiscovery } from '../../../k8s/client/index.ts';
import { command } from '../command.ts';
import type { Context } from '../context.ts';
import { type Resource, groupVersion, resourceName } from '../discovery.ts';
import { cmdError } from '../errors.ts';
import { apiResourcesHelp } from '../help/api-resources.ts';
import { apiVersionsHelp } from '../help/api-versions.ts';
import { usageError } from '../pairs.ts';
import { TabWriter, tableTabs } from '../../../lib/go/tab-writer.ts';
import { type Printer, printerFor } from '../printers/output.ts';
import { formatNote } from '../release.ts';
import type { JsonObject } from '../../../lib/json.ts';

export const apiResources = command(apiResourcesHelp, function* (context, { args }, flags) {
  if (args.length > 0)
    throw usageError(`unexpected arguments: [${args.join(' ')}]`, 'api-resources');
  const printer = objectPrinter(context, flags);
  if (!['', 'name', 'kind'].includes(flags['sort-by'])) {
    throw cmdError('--sort-by accepts only name or kind');
  }
  const wanted = new Set(flags.verbs);
  const all = (yield* flags.cached ? context.resources() : context.discover()).filter(
    (resource) =>
      resource.verbs.length > 0 &&
      (!flags.changed.has('api-group') || resource.group === flags['api-group']) &&
      (!flags.changed.has('namespaced') || resource.isNamespaced === flags.namespaced) &&
      [...wanted].every((verb) => resource.verbs.includes(verb)) &&
      flags.categories.every((category) => resource.categories.includes(category)),
  );
  const resources = sorted(preferred(all), flags['sort-by']);
  if (printer !== undefined) {
    const list = resources.length === 0 ? null : resources.map(apiResourceOf);
    context.print(
      printer({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources: list }),
    );
    return checkComplete(context);
  }
  if (flags.output === 'name') {
    for (const resource of resources) context.print(`${resourceName(resource)}\n`);
    return checkComplete(context);
  }
  const writer = new TabWriter(tableTabs);
  const isWide = flags.output === 'wide';
  if (!flags['no-headers']) {
    writer.write(
      `NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND${isWide ? '\tVERBS\tCATEGORIES' : ''}\n`,
    );
  }
  for (const resource of resources) writer.write(`${rowOf(resource, isWide)}\n`);
  context.print(writer.flush());
  checkComplete(context);
});

/** Returns the printer for a format such as JSON, or undefined for names and tables. */
function objectPrinter(context: Context, { output }: { output: string }): Printer | undefined {
  if (['', 'wide', 'name'].includes(output)) return undefined;
  if (context.has('apiResourcesPrintsObjects'))
    return printerFor(context, { output }, apiResourcesHelp, true);
  const note = formatNote(context.process, apiResourcesHelp, output);
  throw cmdError(`--output ${output} is not available${note}`);
}

function apiResourceOf(resource: Resource): JsonObject {
  const { group, version, kind, verbs, shortNames, categories } = resource;
  return {
    name: resource.plural,
    singularName: resource.singular,
    namespaced: resource.isNamespaced,
    ...(group !== '' && { group }),
    version,
    kind,
    verbs,
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories.length > 0 && { categories }),
  };
}

/** Reports failed discovery, after the known resources are printed. */
function checkComplete({ staleGroupVersions: stale }: Context): void {
  if (stale.length > 0) throw cmdError(incompleteDiscovery(stale));
}

function rowOf(resource: Resource, isWide: boolean): string {
  const { plural, shortNames, isNamespaced, kind, verbs, categories } = resource;
  const cells = [plural, shortNames.join(','), groupVersion(resource), String(isNamespaced), kind];
  if (isWide) cells.push([...verbs].sort().join(','), categories.join(','));
  return cells.join('\t');
}

/** Keeps each resource only in its group's preferred version, which comes first. */
function preferred(resources: readonly Resource[]): readonly Resource[] {
  const versions = new Map<string, string>();
  for (const { group, plural, version } of resources) {
    const key = `${group}/${plural}`;
    if (!versions.has(key)) versions.set(key, version);
  }
  return resources.filter(
    ({ group, plural, version }, i) =>
      versions.get(`${group}/${plural}`) === version &&
      resources.findIndex((one) => one.group === group && one.plural === plural) === i,
  );
}

function sorted(resources: readonly Resource[], by: string): readonly Resource[] {
  const textOf = ({ plural, kind, group }: Resource) =>
    by === 'kind' ? kind : by === 'name' ? plural : `${group}\0${plural}`;
  return resources.toSorted((a, b) =>
    textOf(a) < textOf(b) ? -1 : textOf(a) > textOf(b) ? 1 : a.plural < b.plural ? -1 : 1,
  );
}

export const apiVersions = command(apiVersionsHelp, function* (context, { args }) {
  if (args.length > 0)
    throw usageError(`unexpected arguments: [${args.join(' ')}]`, 'api-versions');
  const versions = new Set((yield* context.discover()).map(groupVersion));
  for (const version of [...versions].sort()) context.print(`${version}\n`);
});
