/**
 * `ctr version`, and the lists of containers, tasks, namespaces and plugins.
 *
 * Simplified (Other commands): `ctr plugins list` shows only the plugins that have settings.
 */
import { systemUuidOf } from '../../host/kernel-facts/machine-id.ts';
import { stringsOf, tableAt } from '../../host/runtime/containerd/config-files.ts';
import { criPlugin, imagesPlugin, runtimePlugin } from '../../host/runtime/containerd/defaults.ts';
import {
  containerdRelease,
  goVersionOf,
  revisionOf,
} from '../../host/runtime/containerd/releases.ts';
import { referenceOf } from '../../host/runtime/index.ts';
import { type CtrCall, CtrError, formatRows } from './call.ts';

export function showVersion({ process, runtime }: CtrCall): string {
  const { release = containerdRelease } = process.program;
  const { name, mac } = process.machine.description;
  const lines = (of: string) => `  Version:  v${of}\n  Revision: ${revisionOf(of)}\n`;
  return (
    `Client:\n${lines(release)}  Go version: ${goVersionOf(release)}\n\n` +
    `Server:\n${lines(runtime.release)}  UUID: ${systemUuidOf({ name: `containerd ${name}`, mac })}\n`
  );
}

/** Returns the containers of the namespace by id. Each sandbox is one too, with the pause image. */
function containersOf({ runtime, namespace, words }: CtrCall) {
  if (words.operands.length > 0) throw new CtrError('filters are not simulated in Kubarium');
  if (namespace !== 'k8s.io') return [];
  return [
    ...[...runtime.sandboxes.values()].map(({ id, config, pause }) => ({
      id,
      config,
      image: runtime.sandboxImage,
      process: pause,
    })),
    ...[...runtime.containers.values()].map(({ id, sandbox, image, process }) => ({
      id,
      config: sandbox.config,
      image: referenceOf(image),
      process,
    })),
  ].sort((a, b) => (a.id < b.id ? -1 : 1));
}

export const listContainers = (call: CtrCall): string =>
  formatRows(call, [
    ['CONTAINER', 'IMAGE', 'RUNTIME'],
    ...containersOf(call).map(({ id, image, config }) => [
      id,
      image,
      call.runtime.handlerOf(config)?.type ?? '-',
    ]),
  ]);

export const listTasks = (call: CtrCall): string =>
  formatRows(call, [
    ['TASK', 'PID', 'STATUS'],
    ...containersOf(call).flatMap(({ id, process }) =>
      process?.isRunning === true ? [[id, String(process.pid), 'RUNNING']] : [],
    ),
  ]);

/** Lists the namespaces in which something was stored. */
export function listNamespaces(call: CtrCall): string {
  const { namespaces, images } = call.runtime;
  const names = [...namespaces.keys()].filter(
    (name) => name !== 'k8s.io' || images.byName.size > 0,
  );
  return formatRows(call, [['NAME', 'LABELS'], ...names.sort().map((name) => [name, ''])], 1);
}

export function listPlugins(call: CtrCall): string {
  const { runtime, words } = call;
  const config = runtime.config?.dump() ?? {};
  const disabled = stringsOf(config['disabled_plugins']);
  const errors = new Map(runtime.config?.pluginErrors);
  if (disabled.includes(imagesPlugin) || disabled.includes(runtimePlugin))
    errors.set(criPlugin, 'unable to load CRI service plugin dependency: plugin: not found');
  const plugins = Object.keys(tableAt(config, 'plugins'))
    .filter((uri) => !disabled.includes(uri))
    .map((uri) => {
      const dot = uri.lastIndexOf('.');
      return { type: uri.slice(0, dot), id: uri.slice(dot + 1), error: errors.get(uri) };
    })
    .filter(({ type, id }) => matchesFilters(words.operands, { type, id }));
  if (words.has('quiet')) return plugins.map(({ id }) => `${id}\n`).join('');
  if (words.has('detailed')) {
    const texts = plugins.map(({ type, id, error }) => {
      const failure =
        error === undefined
          ? ''
          : `Error:\n          Code:        Unknown\n          Message:     ${error}\n`;
      return `Type:     ${type}\nID:       ${id}\n${failure}`;
    });
    return texts.join('\n');
  }
  const rows = plugins.map(({ type, id, error }) => {
    // These need a file system or a setting that the machines lack.
    const isSkipped = /^(aufs|blockfile|btrfs|devmapper|erofs|zfs|otlp|tracing)$/.test(id);
    const hasPlatform =
      /snapshotter|differ|\.runtime\./.test(type) || /^(runtime|cgroups)$/.test(id);
    const status = isSkipped ? 'skip' : 'ok';
    return [type, id, hasPlatform ? 'linux/amd64' : '-', error === undefined ? status : 'error'];
  });
  return formatRows(call, [['TYPE', 'ID', 'PLATFORMS', 'STATUS'], ...rows]);
}

/** Whether the fields match one of the filters, of which `id==` and `type==` are simulated. */
function matchesFilters(
  filters: readonly string[],
  fields: Readonly<Record<string, string>>,
): boolean {
  const matches = (filter: string): boolean => {
    const [, name, value] = /^(id|type)==([\w.-]+)$/.exec(filter) ?? [];
    if (name === undefined)
      throw new CtrError(`the filter "${filter}" is not simulated in Kubarium`);
    return fields[name] === value;
  };
  return filters.length === 0 || filters.some(matches);
}
