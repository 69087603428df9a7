/** `ctr`: containerd's own client. Output follows cmd/ctr of containerd 2.1. */
import type { Process, Program } from '../../host/index.ts';
import { containerdRelease } from '../../host/runtime/containerd/releases.ts';
import { type ContainerRuntime, runtimeOf } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  type UrfaveArgs,
  type UrfaveSpec,
  describeUrfaveFlags,
  parseUrfaveFlags,
} from '../../lib/flags/urfave-flags.ts';
import { exportImages, importImages } from './archive.ts';
import { type CtrCommand, CtrError } from './call.ts';
import { checkImages, listImages, pullImage, removeImages, tagImage } from './images.ts';
import { listContainers, listNamespaces, listPlugins, listTasks, showVersion } from './lists.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';

const platforms = 'platform= all-platforms local';

const commands: Readonly<Record<string, CtrCommand>> = {
  'containers list': { flags: 'quiet,q', run: listContainers },
  'images check': { flags: 'quiet,q', notSimulated: 'snapshotter=', run: checkImages },
  'images delete': { flags: 'sync', run: removeImages },
  'images export': {
    flags: platforms,
    notSimulated: 'skip-manifest-json skip-non-distributable',
    run: exportImages,
  },
  'images import': {
    flags: platforms,
    notSimulated: `base-name= digests skip-digest-for-named index-name= no-unpack compress-blobs
      discard-unpacked-layers sync-fs snapshotter= label=`,
    run: importImages,
  },
  'images list': { flags: 'quiet,q', run: listImages },
  'images pull': {
    flags: `${platforms} hosts-dir= plain-http skip-verify,k user,u=`,
    notSimulated: `refresh= tlscacert= tlscert= tlskey= http-dump http-trace snapshotter=
      snapshotter-label= label= all-metadata skip-metadata print-chainid sync-fs
      max-concurrent-downloads=`,
    run: pullImage,
  },
  'images tag': { flags: 'force local', notSimulated: 'skip-reference-check', run: tagImage },
  'namespaces list': { flags: 'quiet,q', run: listNamespaces },
  'plugins list': { flags: 'quiet,q detailed,d', run: listPlugins },
  'tasks list': { flags: 'quiet,q', run: listTasks },
  version: { run: showVersion },
};

/** The real commands with their aliases, and the same for their subcommands. */
const outline: Readonly<Record<string, string>> = {
  'containers,container,c': 'list,ls create delete,del,remove,rm info label checkpoint restore',
  'images,image,i': `list,ls check export import inspect,i mount unmount pull push prune
    delete,del,remove,rm tag label convert usage`,
  'namespaces,namespace,ns': 'list,ls create,c remove,rm label',
  'plugins,plugin': 'list,ls inspect-runtime',
  'tasks,task,t': `list,ls attach checkpoint delete,del,remove,rm exec kill metrics,metric pause ps
    resume start`,
};
const singleCommands = `version content events,event leases pprof run snapshots,snapshot install oci
  sandboxes,sandbox,sb,s info deprecations shim`;

const globalSpec: UrfaveSpec = {
  // The connection takes no time here.
  flags: 'namespace,n= address,a= connect-timeout=duration version,v',
  notSimulated: 'debug timeout=',
};

export const ctr: Program = {
  name: 'ctr',
  startMs: 20,
  *main(process) {
    try {
      return yield* run(process);
    } catch (error) {
      if (!(error instanceof CtrError)) throw error;
      process.printError(`ctr: ${error.message}\n`);
      return 1;
    }
  },
};

function parse(args: readonly string[], spec: UrfaveSpec): UrfaveArgs {
  const words = parseUrfaveFlags(args, spec);
  if (typeof words === 'string') throw new CtrError(words);
  return words;
}

/** Returns the entry of a list, such as `list,ls`, that has this name or alias. */
const findEntry = (entries: string, word: string): string | undefined =>
  entries.split(/\s+/).find((entry) => entry.split(',').includes(word));

function printHelp(process: Process, group: string): number {
  const names = Object.keys(commands).filter((name) => name.startsWith(group));
  process.print(
    'USAGE:\n   ctr [global options] command [command options]\n\n' +
      `COMMANDS:\n${names.map((name) => `   ${name}\n`).join('')}\nGLOBAL ${describeUrfaveFlags(globalSpec)}`,
  );
  return 0;
}

function* run(process: Process): Coroutine<number> {
  const global = parse(process.args.slice(1), globalSpec);
  if (global.has('version')) {
    process.print(`ctr containerd.io v${process.program.release ?? containerdRelease}\n`);
    return 0;
  }
  let { operands } = global;
  const path: string[] = [];
  let entries: string | undefined = `${Object.keys(outline).join(' ')} ${singleCommands}`;
  while (entries !== undefined) {
    const level = parse(operands, {});
    const [word = 'help', ...rest] = level.operands;
    if (global.has('help') || level.has('help') || /^(h|help)$/.test(word))
      return printHelp(process, path.join(' '));
    const entry = findEntry(entries, word);
    if (entry === undefined) {
      process.printError(`No help topic for '${word}'\n`);
      return 3;
    }
    path.push(entry.split(',')[0] ?? '');
    entries = outline[entry];
    operands = rest;
  }
  const name = path.join(' ');
  const command = commands[name];
  if (command === undefined) throw new CtrError(`${name} is not simulated in Kubarium`);
  const words = parse(operands, command);
  if (words.has('help')) {
    process.print(`NAME:\n   ctr ${name}\n\n${describeUrfaveFlags(command)}`);
    return 0;
  }
  if (words.values('platform').some((platform) => !/^(linux\/)?amd64$/.test(platform)))
    throw new CtrError('platforms other than linux/amd64 are not simulated in Kubarium');
  const namespace = global.value('namespace') ?? process.env['CONTAINERD_NAMESPACE'] ?? 'default';
  const result = command.run({ process, runtime: connect(process, global), namespace, words });
  process.print(typeof result === 'string' ? result : yield* result);
  return 0;
}

function connect(process: Process, global: UrfaveArgs): ContainerRuntime {
  const socket =
    global.value('address') ??
    process.env['CONTAINERD_ADDRESS'] ??
    '/run/containerd/containerd.sock';
  const isSocket = /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket);
  const runtime = isSocket ? runtimeOf(process.machine) : undefined;
  if (runtime?.hasSocket !== true)
    throw new CtrError(`cannot access socket ${socket}: stat ${socket}: no such file or directory`);
  if (runtime.isUp && claimRoot(process)) return runtime;
  throw new CtrError(
    'connection error: desc = "transport: Error while dialing: ' +
      `dial unix ${socket}: connect: ${runtime.isUp ? 'permission denied' : 'connection refused'}"`,
  );
}
