/** The addresses at which the laptop can reach the learner's Services. */
import type { SceneModel } from '../../scene/model.ts';
import { isForCluster } from '../../worker/protocol.ts';

export interface NodePortLink {
  readonly name: string;
  readonly address: string;
}

const MAX_LINKS = 12;

/** Returns a link for each node port, using the first worker's address. */
export function nodePortLinks({ machines, services }: SceneModel): NodePortLink[] {
  const nodes = [...machines.values()].filter(isForCluster);
  const node = nodes.find(({ role, isOn }) => role === 'worker' && isOn) ?? nodes[0];
  const links = [...services.values()].flatMap(({ name, ports }) =>
    ports.flatMap((port) => {
      const number = /^\d+:(\d+)\/TCP$/.exec(port)?.[1];
      return number === undefined ? [] : [{ name, address: `${node?.ip ?? ''}:${number}` }];
    }),
  );
  return links.slice(0, MAX_LINKS);
}
