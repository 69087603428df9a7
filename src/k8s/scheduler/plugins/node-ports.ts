/** Two Pods cannot have the same port of a node. Upstream: plugins/nodeports. */
import { hostPortsConflict } from '../../client/placement.ts';
import { type Plugin, rejection } from '../plugin.ts';

const taken = rejection(false, "node(s) didn't have free ports for the requested pod ports");

export const nodePorts: Plugin = {
  name: 'NodePorts',
  wakesOn: ['node added', 'pod deleted'],
  filter: ({ ports }) => {
    if (ports.length === 0) return undefined;
    return (info) =>
      ports.some((port) => info.ports.some((used) => hostPortsConflict(port, used)))
        ? taken
        : undefined;
  },
};
