/** The addresses at which the laptop can reach the learner's Services. */
import type { SceneModel } from '../../../scene/model.ts';
import { isForCluster } from '../../../worker/protocol.ts';

export interface NodePortLink {
  readonly name: string;
  readonly address: string;
}

const MAX_LINKS = 12;

/** Returns a link for each node port, using the address of its cluster's first worker. */
export function nodePortLinks({ machines, services }: SceneModel): NodePortLink[] {
  const all = [...machines.values()].filter(isForCluster);
  const links = [...services.values()].flatMap(({ name, ports, cluster }) =>
    ports.flatMap((port) => {
      const nodes = all.filter((each) => each.cluster === cluster);
      const node = nodes.find(({ role, isOn }) => role === 'worker' && isOn) ?? nodes[0];
      if (node === undefined && cluster !== undefined) return [];
      const number = /^\d+:(\d+)\/TCP$/.exec(port)?.[1];
      return number === undefined ? [] : [{ name, address: `${node?.ip ?? ''}:${number}` }];
    }),
  );
  return links.slice(0, MAX_LINKS);
}
