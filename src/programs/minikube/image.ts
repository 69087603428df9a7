/** `minikube image load`, `ls`, `pull` and `rm`: the images in the nodes' containerd. */
import { normalizePath } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { MinikubeCall } from './call.ts';
import { runningCluster } from './cluster.ts';
import { describeFailure, power, quote, runChild, runOnNode } from './driver.ts';
import { readWorkers } from './profile.ts';
import { formatTable } from './table.ts';

function requireImages(call: MinikubeCall, verb: string): readonly string[] {
  if (call.operands.length > 0) return call.operands;
  throw call.exit(
    'MK_USAGE',
    verb === 'load'
      ? 'Please provide an image in your local daemon to load into minikube via <minikube image load IMAGE_NAME>'
      : `usage: minikube image ${verb} IMAGE [IMAGE...]`,
  );
}

/** Returns the addresses of the nodes that are running. */
function* runningNodes(call: MinikubeCall): Coroutine<readonly string[]> {
  const ips = [...(yield* runningCluster(call)).nodeIps];
  for (const worker of readWorkers(call))
    if (yield* power(call, 'status', worker)) ips.push(worker.ip);
  return ips;
}

/** Returns the archive of an image: a file of that name, or what Docker saves. */
function* readArchive(call: MinikubeCall, name: string): Coroutine<string | undefined> {
  const { files, cwd } = call.process;
  const file = files.read(normalizePath(name, cwd));
  if (file !== undefined) return file;
  // Without a tag, `docker save` would save every tag of the repository.
  const tagged = /[:@][^/]*$/.test(name) ? name : `${name}:latest`;
  const { code, stdout } = yield* runChild(call, ['docker', 'save', tagged]);
  return code === 0 ? stdout : undefined;
}

/** Copies images to the nodes. An image that Docker does not have is pulled from its registry. */
export function* loadImages(call: MinikubeCall): Coroutine<number> {
  const names = requireImages(call, 'load');
  const nodeIps = yield* runningNodes(call);
  for (const name of names) {
    const input = yield* readArchive(call, name);
    const script =
      input === undefined ? `crictl pull ${quote(name)}` : 'ctr -n k8s.io images import -';
    for (const ip of nodeIps) {
      const result = yield* runOnNode(call, script, { ip, input: input ?? '' });
      if (result.code === 0) continue;
      if (input !== undefined || result.code === 255)
        throw call.exit(
          'GUEST_IMAGE_LOAD',
          `Failed to load image: ${describeFailure(script, result)}`,
        );
      call.warn(`The image '${name}' was not found; unable to add it to cache.`);
      break;
    }
  }
  return 0;
}

/** Returns a command that runs crictl for each image. Like minikube, it only warns of a failure. */
const forEachImage = (verb: string, crictlVerb: string) =>
  function* (call: MinikubeCall): Coroutine<number> {
    const names = requireImages(call, verb);
    for (const ip of yield* runningNodes(call)) {
      for (const name of names) {
        const script = `crictl ${crictlVerb} ${quote(name)}`;
        const result = yield* runOnNode(call, script, { ip });
        if (result.code !== 0)
          call.warn(
            `Failed to ${verb} images for profile minikube ${describeFailure(script, result)}`,
          );
      }
    }
    return 0;
  };

export const pullImages = (call: MinikubeCall): Coroutine<number> =>
  forEachImage('pull', 'pull')(call);

export const removeImages = (call: MinikubeCall): Coroutine<number> =>
  forEachImage('remove', 'rmi')(call);

export function* listImages(call: MinikubeCall): Coroutine<number> {
  const lines: string[] = [];
  for (const ip of yield* runningNodes(call)) {
    const result = yield* runOnNode(call, 'crictl images', { ip });
    if (result.code === 0) lines.push(...result.stdout.trimEnd().split('\n').slice(1));
    else call.warn(`Failed to list images: ${describeFailure('crictl images', result)}`);
  }
  if (lines.length === 0) return 0;
  const distinct = new Set(lines.map((line) => line.replaceAll(/ +/g, ' ')));
  const rows = [...distinct].map((line) => line.split(' ')).filter(([, tag]) => tag !== '<none>');
  const names = rows.map(([image, tag]) => `${image}:${tag}\n`);
  call.process.print(
    call.value('format') === 'table'
      ? formatTable(['Image', 'Tag', 'Image ID', 'Size'], rows)
      : names.toSorted().toReversed().join(''),
  );
  return 0;
}
