/**
 * `karmadactl get`, which lists the objects of several clusters in one table. Upstream: karmada
 * pkg/karmadactl/get.
 *
 * Simplified (Federation): `karmadactl get` connects to a member itself, with the token in the member's
 * Secret. The real one goes through a proxy in Karmada's API.
 */
import type { Secret } from '../../../api/types.gen.ts';
import { resources } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { TabWriter, tableTabs } from '../../../lib/go/tab-writer.ts';
import { tableAccept } from '../../kubectl/commands/get.ts';
import { kindName, type Resource, resourcePath } from '../../kubectl/discovery.ts';
import { bareMessage, cmdError, isNotFound, throwIfErrors } from '../../kubectl/errors.ts';
import { readTable, type Table, TablePrinter } from '../../kubectl/printers/table.ts';
import { findSources, metadataOf } from '../../kubectl/targets.ts';
import { type Cluster, clusters, managedLabel } from '../api.ts';
import { accessTo } from '../controllers/members.ts';
import {
  booleanFlag,
  ClusterClient,
  type Command,
  type Invocation,
  listFlag,
  textFlag,
} from './context.ts';

export const get: Command = {
  summary: 'List objects of Karmada itself or of its member clusters',
  usage: 'get TYPE [NAME] [--operation-scope=karmada|members|all]',
  flags: {
    'all-namespaces': { ...booleanFlag('List all namespaces.'), short: 'A' },
    clusters: { ...listFlag('The members to ask, if the scope is members or all.'), short: 'C' },
    'ignore-not-found': booleanFlag('A missing object is no error.'),
    'label-columns': { ...listFlag('Labels to show as columns.'), short: 'L' },
    labels: { ...textFlag('A label selector.'), short: 'l' },
    namespace: { ...textFlag('The namespace.'), short: 'n' },
    'no-headers': booleanFlag('Print no headers.'),
    'operation-scope': { ...textFlag('karmada, members or all.', 'karmada'), short: 's' },
    output: { ...textFlag('Only wide is simulated.'), short: 'o' },
    'show-kind': booleanFlag('Put the kind before each name.'),
    'show-labels': booleanFlag('Show all labels.'),
  },
  notSimulated:
    'allow-missing-template-keys output-watch-events show-managed-fields sort-by template w watch watch-only',
  run,
};

interface Listing {
  readonly resource: Resource;
  readonly table: Table;
}

function* run(invocation: Invocation): Coroutine {
  const { karmada, args, flags } = invocation;
  const scope = String(flags['operation-scope']);
  if (!['karmada', 'members', 'all'].includes(scope))
    throw cmdError('not support operation scope: ' + scope);
  if (flags['output'] !== '' && flags['output'] !== 'wide')
    throw cmdError(
      `Kubarium does not simulate karmadactl get -o ${String(flags['output'])}. Use kubectl with --context.`,
    );
  if (args.length === 0) throw cmdError('You must specify the type of resource to get.');
  const listings = scope === 'members' ? [] : yield* listIn(karmada, invocation);
  const members = scope === 'karmada' ? [] : yield* selectMembers(invocation);
  const errors: CommandError[] = [];
  for (const cluster of members) {
    const { name } = cluster.metadata;
    try {
      listings.push(...(yield* listIn(yield* connect(invocation, cluster), invocation, name)));
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      errors.push(cmdError(`cluster(${name}): ${bareMessage(error)}`));
    }
  }
  const text = format(listings, invocation);
  karmada.print(text);
  throwIfErrors(errors);
  if (text !== '' || flags['ignore-not-found']) return;
  const isNamespaced =
    !flags['all-namespaces'] && listings.every(({ resource }) => resource.isNamespaced);
  const empty = `No resources found${isNamespaced ? ` in ${karmada.namespace} namespace.` : ''}`;
  const hasNoMembers = scope === 'members' && members.length === 0;
  karmada.printError(
    `${hasNoMembers ? 'No member Clusters found in Karmada control plane' : empty}\n`,
  );
}

function* selectMembers({ karmada, flags }: Invocation): Coroutine<readonly Cluster[]> {
  const all = yield* karmada.list<Cluster>(clusters);
  const names = flags['clusters'] as readonly string[];
  const unknown = names.filter((name) => !all.some(({ metadata }) => metadata.name === name));
  if (unknown.length > 0) throw cmdError(`clusters don't exist: ${unknown.join()}`);
  return all.filter(({ metadata }) => names.length === 0 || names.includes(metadata.name));
}

function* connect({ process, karmada }: Invocation, cluster: Cluster): Coroutine<ClusterClient> {
  const { secretRef, apiEndpoint: server = '' } = cluster.spec;
  const secret = yield* karmada.find<Secret>(
    resources.Secret,
    `${secretRef?.namespace}/${secretRef?.name}`,
  );
  const access = accessTo(cluster, secret);
  if (typeof access === 'string') throw cmdError(access);
  const { credential, trust } = access;
  return new ClusterClient(process, {}, { ...karmada.settings, server, credential, trust });
}

/** Returns one cluster's tables, with the columns CLUSTER and ADOPTION. */
function* listIn(
  client: ClusterClient,
  { args, flags }: Invocation,
  member?: string,
): Coroutine<Listing[]> {
  const { sources } = yield* findSources(client, {
    args,
    selector: String(flags['labels']),
    allNamespaces: flags['all-namespaces'] === true,
    allowsType: true,
  });
  const listings: Listing[] = [];
  for (const source of sources) {
    if (source.type === 'file') continue;
    const { resource, namespace } = source;
    const path = resourcePath(
      resource,
      namespace,
      source.type === 'name' ? source.name : undefined,
    );
    const query = { labelSelector: String(flags['labels']) || undefined };
    try {
      const table = readTable(yield* client.request({ path, query, accept: tableAccept }));
      listings.push({ resource, table: withClusterColumns(table, resource, member) });
    } catch (error) {
      if (!flags['ignore-not-found'] || !isNotFound(error)) throw error;
    }
  }
  return listings;
}

function withClusterColumns({ columns, rows }: Table, { kind }: Resource, member?: string): Table {
  const adoption = { name: 'ADOPTION', type: 'string', priority: kind === 'Pod' ? 1 : 0 };
  return {
    columns: [...columns.toSpliced(1, 0, { name: 'CLUSTER', type: 'string' }), adoption],
    rows: rows.map((row) => {
      const isManaged = metadataOf(row.object ?? {}).labels?.[managedLabel] === 'true';
      const adopted = member === undefined ? '-' : isManaged ? 'Y' : 'N';
      return { ...row, cells: [...row.cells.toSpliced(1, 0, member ?? 'Karmada'), adopted] };
    }),
  };
}

function format(listings: readonly Listing[], { flags }: Invocation): string {
  const kinds = [...new Set(listings.map(({ resource }) => kindName(resource)))];
  const texts = kinds.map((kind) => {
    const own = listings.filter(({ resource }) => kindName(resource) === kind);
    const writer = new TabWriter(tableTabs);
    const printer = new TablePrinter({
      isWide: flags['output'] === 'wide',
      noHeaders: flags['no-headers'] === true,
      withNamespace: flags['all-namespaces'] === true && own[0]?.resource.isNamespaced === true,
      showLabels: flags['show-labels'] === true,
      labelColumns: flags['label-columns'] as readonly string[],
      ...((kinds.length > 1 || flags['show-kind'] === true) && { withKind: kind }),
    });
    for (const { table } of own) if (table.rows.length > 0) printer.print(table, writer);
    return writer.flush();
  });
  return texts.filter(Boolean).join('\n');
}
