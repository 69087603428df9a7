/** Two Pods cannot use the same host port on a node. Upstream: plugins/nodeports. */
import { hostPortsConflict } from '../../client/placement.ts';
import { type SchedulerPlugin, rejection } from '../plugin.ts';

const taken = rejection(false, "node(s) didn't have free ports for the requested pod ports");

export const nodePorts: SchedulerPlugin = {
  name: 'NodePorts',
  requeueOn: ['node added', 'pod deleted'],
  filter: ({ ports }) => {
    if (ports.length === 0) return undefined;
    return (info) =>
      ports.some((port) => info.ports.some((used) => hostPortsConflict(port, used)))
        ? taken
        : undefined;
  },
};
