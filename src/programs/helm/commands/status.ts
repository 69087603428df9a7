/** `helm status`. Follows helm/helm pkg/cmd/status.go and pkg/kube/client.go (Get). */
import { formatLabels } from '../../../api/selectors.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { TabWriter, tableTabs } from '../../../lib/go/tab-writer.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { tableAccept } from '../../kubectl/commands/get.ts';
import { resourcePath } from '../../kubectl/discovery.ts';
import { ServerError } from '../../kubectl/errors.ts';
import { TablePrinter, readTable } from '../../kubectl/printers/table.ts';
import type { Info } from '../../kubectl/targets.ts';
import { command } from '../command.ts';
import { intFlag, outputFlag } from '../flags.ts';
import { formatOutput } from '../output.ts';
import { type Cluster, connect } from '../release/cluster.ts';
import { printRelease } from '../release/print-release.ts';
import { releaseJson } from '../release/release.ts';

export const status = command(
  {
    use: 'status RELEASE_NAME',
    short: "show a release's state, objects and notes",
    long: "Shows a release's revision and state, its objects, the results of its tests, and its notes.",
    args: [1, 1],
    flags: { output: outputFlag, revision: intFlag('show this revision instead of the last') },
  },
  function* (helm, [name = ''], { output, revision }) {
    const cluster = yield* connect(helm);
    const release = yield* cluster.releases.get(name, revision);
    const infos = yield* cluster.build(release.manifest, 'unable to build kubernetes objects');
    const groups = yield* fetchObjects(
      cluster,
      infos,
      output === 'table' ? tableAccept : undefined,
    );
    if (output === 'table') return printRelease(helm, release, { resources: formatTables(groups) });
    const json = releaseJson({ ...release, chart: undefined });
    const resources =
      groups.size === 0 ? undefined : JSON.parse(compactJson(Object.fromEntries(groups)));
    helm.print(formatOutput(output, { ...json, info: { ...json.info, resources } }, () => ''));
  },
);

/** Returns the objects that exist and their Pods, by `VERSION/KIND`. */
function* fetchObjects(
  { kube }: Cluster,
  infos: readonly Info[],
  accept = 'application/json',
): Coroutine<Map<string, JsonObject[]>> {
  const groups = new Map<string, JsonObject[]>();
  const add = (key: string, body: JsonObject) =>
    groups.set(key, [...(groups.get(key) ?? []), body]);
  const selectors = new Set<string>();
  for (const { resource, namespace, name, object } of infos) {
    try {
      const path = resourcePath(resource, namespace, name);
      add(`${resource.version}/${resource.kind}`, yield* kube.request({ path, accept }));
      const labelSelector = podSelectorOf(resource.kind, object);
      if (labelSelector === '' || selectors.has(labelSelector)) continue;
      selectors.add(labelSelector);
      const pods = `/api/v1/namespaces/${namespace}/pods`;
      add('v1/Pod(related)', yield* kube.request({ path: pods, query: { labelSelector }, accept }));
    } catch (error) {
      if (!(error instanceof ServerError)) throw error;
    }
  }
  return groups;
}

function podSelectorOf(kind: string, object: JsonObject): string {
  const selector = (object['spec'] as JsonObject | undefined)?.['selector'] as JsonObject | null;
  const labels = kind === 'ReplicationController' ? selector : selector?.['matchLabels'];
  const hasPods = /^(Replica(Set|tionController)|Deployment|StatefulSet|DaemonSet|Job)$/.test(kind);
  return hasPods ? formatLabels(labels as Record<string, string> | undefined) : '';
}

/** Helm aligns each response on its own, so the rows of one kind may differ in width. */
function formatTables(groups: ReadonlyMap<string, readonly JsonObject[]>): string {
  const sections = [...groups].map(([key, bodies]) => {
    const printer = new TablePrinter({});
    const rows = bodies.map((body) => {
      const writer = new TabWriter(tableTabs);
      printer.print(readTable(body), writer);
      return writer.flush();
    });
    return `==> ${key}\n${rows.join('')}\n`;
  });
  return sections.join('');
}
