/** The seed of a JavaScript program. A session records it, because users type the ids that a program draws. */
import type { Process } from '../../host/index.ts';

const isSeed = (text: string): boolean => /^\d{1,10} \d{1,10} \d{1,10}$/.test(text);

export function chooseSeed(process: Process, script: string): [number, number, number] {
  const { container, env, random, site } = process;
  const hostname = env['HOSTNAME'] ?? '';
  // Docker names a container's host after its id, which is random itself.
  const pod = container === undefined || container.startsWith(hostname) ? '' : `/${hostname}`;
  const drawn = [random.next(), random.next(), random.next()].join(' ');
  const seed = site.choices.choose(`seed ${site.name}${pod}:${script}`, drawn, isSeed);
  return seed.split(' ').map(Number) as [number, number, number];
}
