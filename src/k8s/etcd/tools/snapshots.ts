/** `snapshot save`, `status` and `restore`. Upstream: etcdutl/snapshot/v3_snapshot.go. */
import { normalizePath, parentOf } from '../../../host/index.ts';
import { parseInitialCluster } from '../bootstrap.ts';
import { initialMemberData } from '../disk.ts';
import { Store } from '../store.ts';
import { type EtcdctlCall, type EtcdctlCommand, EtcdctlUsageError, EtcdctlError } from './call.ts';
import { sizeText } from './tables.ts';
import { isRestricted } from '../../../host/permissions/privileges.ts';
import { etcdVersionOf, storageVersionOf } from '../version.ts';

export const save: EtcdctlCommand = function* (call) {
  const { process, endpoints } = call;
  const [endpoint] = endpoints;
  const [, , given] = call.args;
  if (given === undefined) throw new EtcdctlError('snapshot save expects one argument');
  if (endpoints.length > 1) {
    throw new EtcdctlError(
      `snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`,
    );
  }
  const path = normalizePath(given, process.cwd);
  if (process.files.stat(parentOf(path))?.type !== 'directory') {
    throw new EtcdctlError(
      `could not open ${given}.part (open ${given}.part: no such file or directory)`,
    );
  }
  call.log('snapshot/v3_snapshot.go:65', 'created temporary db file', { path: `${given}.part` });
  const answer = yield* call.request({ type: 'snapshot' }, 'snapshot');
  const client = { logger: 'client' };
  const source = `v3@v${etcdVersionOf(process)}/maintenance.go`;
  call.log(`${source}:212`, 'opened snapshot stream; downloading', client);
  call.log('snapshot/v3_snapshot.go:73', 'fetching snapshot', { endpoint });
  if (process.files.write(path, answer.text, 0o600) !== undefined)
    throw new EtcdctlError(`could not open ${given}.part (open ${given}.part: permission denied)`);
  const size = sizeText(answer.text.length);
  call.log(`${source}:220`, 'completed snapshot read; closing', client);
  call.log('snapshot/v3_snapshot.go:88', 'fetched snapshot', { endpoint, size, took: 'now' });
  call.log('snapshot/v3_snapshot.go:97', 'saved', { path: given });
  process.print(`Snapshot saved at ${given}\n`);
  if (call.has('etcdStorageVersion'))
    process.print(`Server version ${storageVersionOf(etcdVersionOf(process))}\n`);
};

// oxlint-disable-next-line require-yield -- a command like the others, that only reads a file
export const snapshotStatus: EtcdctlCommand = function* (call, disk) {
  const { files, cwd } = call.process;
  const path = call.args[2] ?? '';
  const text = files.read(normalizePath(path, cwd));
  if (text === undefined) throw new EtcdctlError(`stat ${path}: no such file or directory`);
  const store = disk.find(call.process, text)?.store;
  if (store === undefined) throw new EtcdctlError('invalid database');
  const { revision } = store;
  const totalKey = store.versions.length;
  const hash = (revision * 2_654_435_761) >>> 0;
  const totalSize = Math.max(text.length, Store.of(store).bytes);
  const version = call.has('etcdStorageVersion')
    ? storageVersionOf(etcdVersionOf(call.process))
    : undefined;
  call.printResult(
    ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', ...(version ? ['VERSION'] : [])],
    [[hash.toString(16), revision, totalKey, sizeText(totalSize), ...(version ? [version] : [])]],
    { hash, revision, totalKey, totalSize, version },
  );
};

// oxlint-disable-next-line require-yield -- a command like the others, that only writes files
export const restore: EtcdctlCommand = function* (call, disk) {
  const { files, cwd } = call.process;
  const path = call.args[2] ?? '';
  const directory = call.value('data-dir') ?? `${call.value('name') ?? 'default'}.etcd`;
  const bump = bumpOf(call);
  // The old membership is discarded: each member of the new cluster is restored with the full list.
  const initial = parseInitialCluster(call.flags);
  if (typeof initial === 'string') throw new EtcdctlError(initial);
  const at = normalizePath(directory, cwd);
  const text = files.read(normalizePath(path, cwd));
  if (text === undefined) throw new EtcdctlError(`open ${path}: no such file or directory`);
  if (files.isRefused(at) || (files.list(at) ?? []).some((name) => name !== '.keep')) {
    throw new EtcdctlError(`data-dir "${directory}" not empty or could not be read`);
  }
  const places = {
    path,
    'wal-dir': `${directory}/member/wal`,
    'data-dir': directory,
    'snap-dir': `${directory}/member/snap`,
    'initial-memory-map-size': 10_737_418_240,
  };
  call.log('snapshot/v3_snapshot.go:265', 'restoring snapshot', places);
  const image = disk.find(call.process, text);
  if (image === undefined)
    throw new EtcdctlError('snapshot missing hash but --skip-hash-check=false');
  const data = initialMemberData(initial.own.id, initial.members, image);
  const { store, clusterId } = data.database;
  if (bump > 0) store.compact((store.revision += bump));
  if (isRestricted(call.process) && files.makeDirectory(`${at}/member`) !== undefined)
    throw new EtcdctlError(
      `mkdir ${directory}${files.stat(at) ? '/member' : ''}: permission denied`,
    );
  disk.create(call.process, at, { ...data, isRestored: true });
  call.log('membership/store.go:141', 'Trimming membership information from the backend...');
  for (const { id, peerUrls } of initial.members) {
    call.log('membership/cluster.go:421', 'added member', {
      'cluster-id': clusterId,
      'local-member-id': '0',
      'added-peer-id': id,
      'added-peer-peer-urls': peerUrls,
    });
  }
  call.log('snapshot/v3_snapshot.go:293', 'restored snapshot', places);
};

/**
 * Returns `--bump-revision`. Bumping the revision keeps client caches from seeming newer than the
 * database.
 */
function bumpOf(call: EtcdctlCall): number {
  const bump = Math.max(0, parseInt(call.value('bump-revision') ?? '') || 0);
  if (bump > 0 === call.isSet('mark-compacted')) return bump;
  throw new EtcdctlUsageError('--mark-compacted required if --revision-bump > 0');
}
