/**
 * The image pulls of hollow nodes.
 *
 * Simplified (Container images): A hollow node only checks that a public registry has the image. It
 * does so for every pull policy, takes no time, and ignores `imagePullSecrets`.
 */
import type { Machine } from '../../host/index.ts';
import { registryHostsOf } from '../../host/runtime/containerd/registry-hosts.ts';
import { resolveImage } from '../../host/runtime/containerd/resolver.ts';
import { type Image, parseReference, rpcText } from '../../host/runtime/index.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import { outcomeOf } from '../../host/runtime/pull.ts';
import { events } from '../../k8s/kubelet/events.ts';
import type { StartFailure } from '../../k8s/kubelet/status.ts';
import { assert } from '../../kernel/index.ts';

/** Returns an image, or the error that a kubelet would report. */
export function pullImage(machine: Machine, name: string): Image | StartFailure {
  const reference = parseReference(name);
  if (typeof reference === 'string')
    return { reason: 'InvalidImageName', message: events.invalidImage(name, reference).message };
  const registry = publishedOf(machine)?.registry;
  assert(registry, 'every machine knows the public registries');
  const config = { configPath: '', mirrors: new Map() };
  const { hosts } = registryHostsOf(machine.files, config, reference.domain);
  const resolution = resolveImage({ machine, env: {}, registry }, hosts, reference);
  const outcome = outcomeOf(resolution, reference);
  return outcome.ok ? outcome.value : { reason: 'ErrImagePull', message: rpcText(outcome.error) };
}
