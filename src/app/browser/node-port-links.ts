/** Addresses under which the learner's own Services answer the laptop. */
import type { SceneModel } from '../../scene/model.ts';
import { isForCluster } from '../../worker/protocol.ts';

export interface NodePortLink {
  readonly name: string;
  readonly address: string;
}

const DOORS_MAX = 12;

/** Each port that a Service has opened on the nodes, by the first worker's address. */
export function nodePortLinks({ machines, services }: SceneModel): NodePortLink[] {
  const nodes = [...machines.values()].filter(isForCluster);
  const node = nodes.find(({ role, isOn }) => role === 'worker' && isOn) ?? nodes[0];
  const doors = [...services.values()].flatMap(({ name, ports }) =>
    ports.flatMap((port) => {
      const number = /^\d+:(\d+)\/TCP$/.exec(port)?.[1];
      return number === undefined ? [] : [{ name, address: `${node?.ip ?? ''}:${number}` }];
    }),
  );
  return doors.slice(0, DOORS_MAX);
}
