/** Asks the cluster which images its Pods are waiting for. */
import { unpulledImagesOf } from '../../api/kinds/pod/unpulled-images.ts';
import type { Pod } from '../../api/types.gen.ts';
import { type Process, take } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { UsageError } from '../../shell/numbers.ts';
import { Collector } from '../../shell/streams/streams.ts';

/**
 * Returns each image that a Pod has not pulled, and whether a pull of it has failed. It runs
 * kubectl, so that it uses the same kubeconfig and has the same permissions.
 */
export function* listWaitingImages(process: Process): Coroutine<ReadonlyMap<string, boolean>> {
  const program = process.machine.programs.get('kubectl');
  if (program === undefined) throw new UsageError('--all needs kubectl');
  const [stdout, stderr] = [new Collector(), new Collector()];
  const args = ['kubectl', 'get', 'pods', '--all-namespaces', '--output=json'];
  const child = process.machine.spawn({ program, args, parent: process, stdout, stderr });
  process.onExit(() => child.kill('SIGKILL'));
  if ((yield* take(child.exit)) !== 0)
    throw new UsageError(`cannot list the Pods: ${stderr.text.trim().split('\n').at(-1)}`);
  const images = new Map<string, boolean>();
  for (const pod of (JSON.parse(stdout.text) as { items: Pod[] }).items)
    for (const { image, hasFailed } of unpulledImagesOf(pod))
      images.set(image, hasFailed || images.get(image) === true);
  return images;
}
