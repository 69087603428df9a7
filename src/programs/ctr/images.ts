/** `ctr images list`, `check`, `pull`, `tag` and `delete`. Names are used exactly as they are typed. */
import { Inbox, normalizePath, take } from '../../host/index.ts';
import { earlierContainerd } from '../../host/runtime/containerd/releases.ts';
import { indexType } from '../../host/runtime/distribution/archive.ts';
import { parseCredentials } from '../../host/runtime/distribution/credentials.ts';
import { renameImage } from '../../host/runtime/image.ts';
import { manifestType } from '../../host/runtime/image-manifest.ts';
import { ImageStore } from '../../host/runtime/image-store.ts';
import {
  type Image,
  type PullResult,
  type RuntimeResult,
  parseReference,
} from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type CtrCall, CtrError, formatRows } from './call.ts';
import { standInLabels } from '../../host/runtime/stand-in-labels.ts';
import { reportChange } from '../../host/processes/command-tracer.ts';

/** Returns the media type and the digest of the blob that an image's names point to. */
export const targetOf = ({ digest, manifestDigest }: Image): readonly [string, string] =>
  manifestDigest === undefined ? [indexType, digest] : [manifestType, manifestDigest];

export const storeOf = ({ runtime, namespace }: CtrCall): ImageStore =>
  runtime.namespaces.get(namespace) ?? new ImageStore();

export function getImage(call: CtrCall, name: string): Image {
  const image = storeOf(call).byName.get(name);
  if (image === undefined) throw new CtrError(`image "${name}": not found`);
  return image;
}

/** Stores an image under a name, and creates the namespace if it is new. */
export function storeImage(call: CtrCall, name: string, image: Image): void {
  const store = storeOf(call);
  call.runtime.namespaces.set(call.namespace, store);
  const parsed = parseReference(name);
  const named =
    typeof parsed === 'string' || name === image.digest
      ? image
      : renameImage(image, parsed.repository, parsed.tag ?? image.tag);
  reportChange();
  store.byName.set(name, named);
  // The CRI plugin adds the id as a name to every image in its namespace.
  if (store === call.runtime.images) store.byName.set(image.digest, named);
}

/** Whether a command runs in the client, as all did before the transfer service of containerd 2. */
export const isLocal = ({ process, words }: CtrCall): boolean =>
  words.has('local') || process.program.release === earlierContainerd;

function sizeText(bytes: number): string {
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), 3);
  return `${(bytes / 1024 ** power).toFixed(1)} ${['B', 'KiB', 'MiB', 'GiB'][power]}`;
}

/** Returns the images that match the filters, of which `name==` and `name~=` are simulated. */
function selectImages(call: CtrCall): readonly (readonly [string, Image])[] {
  const tests = call.words.operands.map((filter) => {
    const [, operator, text = ''] = /^name(==|~=)"?([\w./:@-]*)"?$/.exec(filter) ?? [];
    if (operator === undefined)
      throw new CtrError(`the filter "${filter}" is not simulated in Kubarium`);
    return (name: string) => (operator === '==' ? name === text : name.includes(text));
  });
  return [...storeOf(call).byName]
    .filter(([name]) => tests.length === 0 || tests.some((test) => test(name)))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

export function listImages(call: CtrCall): string {
  const { runtime, namespace } = call;
  const managed = 'io.cri-containerd.image=managed';
  const pinned = runtime.findImage(runtime.sandboxImage)?.digest;
  const rows = selectImages(call).map(([name, image]) => {
    const { digest, sizeBytes } = image;
    const labels = [
      ...(namespace === 'k8s.io' ? [managed] : []),
      ...(namespace === 'k8s.io' && digest === pinned ? ['io.cri-containerd.pinned=pinned'] : []),
      ...Object.entries(standInLabels(image)).map((pair) => pair.join('=')),
    ];
    return [name, ...targetOf(image), sizeText(sizeBytes), 'linux/amd64', labels.join(',') || '-'];
  });
  return formatRows(call, [['REF', 'TYPE', 'DIGEST', 'SIZE', 'PLATFORMS', 'LABELS'], ...rows], 1);
}

export function checkImages(call: CtrCall): string {
  const rows = selectImages(call).map(([name, image]) => {
    const [blobs, size] = [image.layers + 1, sizeText(image.sizeBytes)];
    return [name, ...targetOf(image), `complete (${blobs}/${blobs})`, `${size}/${size}`, 'true'];
  });
  if (rows.length === 0) return '';
  return formatRows(call, [['REF', 'TYPE', 'DIGEST', 'STATUS', 'SIZE', 'UNPACKED'], ...rows], 1);
}

/** Returns why containerd cannot use a name. Unlike the CRI, it adds neither a registry nor a tag. */
function nameProblem(name: string): string | undefined {
  const [host = '', ...path] = name.split('/');
  const port = /:(.*)/.exec(host)?.[1];
  if (port !== undefined && !/^\d*$/.test(port))
    return `parse "dummy://${name}": invalid port ":${port}" after host`;
  if (!/[:@]/.test(path.join('/'))) return 'object required';
  const parsed = parseReference(name);
  if (typeof parsed === 'string') return parsed;
  const request = `Head "https://${host}/v2/${path.join('/').replace(/[:@]/, '/manifests/')}"`;
  if (!/[.:]|^localhost$/.test(host))
    return `failed to do request: ${request}: dial tcp: lookup ${host} on 127.0.0.53:53: server misbehaving`;
  if (host === 'docker.io' && path.length === 1)
    return 'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
  return undefined;
}

/** Pulls without the CRI plugin's mirrors. Only `--hosts-dir` configures other hosts. */
export function* pullImage(call: CtrCall): Coroutine<string> {
  const { process, runtime, words } = call;
  const [name] = words.operands;
  if (name === undefined) throw new CtrError('please provide an image reference to pull');
  if (words.has('skip-verify') && !isLocal(call))
    throw new CtrError('"--skip-verify" requires "--local" flag');
  const failed = isLocal(call)
    ? `failed to resolve reference "${name}"`
    : 'failed to resolve image';
  const problem = nameProblem(name);
  if (problem !== undefined) throw new CtrError(`${failed}: ${problem}`);
  const directory = words.value('hosts-dir');
  const [domain = ''] = name.split('/');
  const hosts = {
    configPath: directory === undefined ? '' : normalizePath(directory, process.cwd),
    mirrors: new Map(words.has('plain-http') ? [[domain, [`http://${domain}`]]] : []),
  };
  const answer = new Inbox<RuntimeResult<PullResult>>();
  const options = { store: storeOf(call), hosts, process: isLocal(call) ? process : undefined };
  const user = words.value('user');
  const credentials = parseCredentials(user ?? '');
  if (user !== undefined && credentials === undefined)
    throw new CtrError(
      'the password prompt is not simulated in Kubarium: use --user NAME:PASSWORD',
    );
  runtime.pullImage(name, (outcome) => answer.push(outcome), options, credentials);
  const outcome = (yield* take(answer)) as RuntimeResult<PullResult>;
  if (!outcome.ok)
    throw new CtrError(
      outcome.error.message.replace(/^.*failed to resolve reference "[^"]*"/, () => failed),
    );
  const { image, tookMs } = outcome.value;
  storeImage(call, name, image);
  const seconds = (tookMs / 1000).toFixed(1);
  if (isLocal(call)) return `unpacking linux/amd64 ${targetOf(image)[1]}...\ndone: ${seconds}s\n`;
  return `${savedText(name, image)}Completed pull from OCI Registry (${name})\telapsed: ${seconds} s\ttotal: ${sizeText(image.sizeBytes)}\n`;
}

/** Returns the transfer service's report of a stored image. */
export const savedText = (name: string, image: Image): string =>
  `${name.slice(0, 40).padEnd(40)}\tsaved\n${targetOf(image).join(' ')}\n`;

export function tagImage(call: CtrCall): string {
  const [source, ...targets] = call.words.operands;
  if (source === undefined) throw new CtrError('please provide an image reference to tag from');
  if (targets.length === 0) throw new CtrError('please provide an image reference to tag to');
  const image = getImage(call, source);
  for (const target of targets) {
    const parsed = parseReference(target);
    if (typeof parsed === 'string')
      throw new CtrError(
        `error parsing reference: "${target}" is not a valid repository/tag ${parsed}`,
      );
    if (isLocal(call) && !call.words.has('force') && storeOf(call).byName.has(target))
      throw new CtrError(`image "${target}": already exists`);
    storeImage(call, target, image);
    call.process.print(`${target}\n`);
  }
  return '';
}

/** Removes only the given names. An image stays for as long as it has another one. */
export function removeImages(call: CtrCall): string {
  for (const name of call.words.operands) {
    if (storeOf(call).byName.delete(name)) {
      reportChange();
      call.process.print(`${name}\n`);
    } else call.process.printError(`WARN[0000] ${name}: image not found\n`);
  }
  return '';
}
