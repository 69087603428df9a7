/** The texts for hollow nodes; loaded with their drawing. */
import type { FleetMessages } from '../../../scene/fleet/messages.ts';

const pods = (count: string): string => `${count} ${count === '1' ? 'Pod' : 'Pods'}`;

export const messages: FleetMessages = {
  hollowNode: 'hollow node',
  hollowNodes: (count) => `${count} hollow ${count === '1' ? 'node' : 'nodes'}`,
  allReady: 'all Ready',
  poweredOff: 'powered off',
  nodesThatAre: {
    off: (count) => `${count} powered off`,
    notReady: (count) => `${count} NotReady`,
    cordoned: (count) => `${count} cordoned`,
  },
  podsThatAre: {
    ready: (count) => `${pods(count)} Ready`,
    starting: (count) => `${pods(count)} starting`,
    failing: (count) => `${pods(count)} failing`,
    unknown: (count) => `${pods(count)} unreachable`,
    terminating: (count) => `${pods(count)} Terminating`,
    completed: (count) => `${pods(count)} Completed`,
  },
  readyPods: (count) => `${count} Ready`,
  legend: (full) => [
    `Each square is a hollow node, which has no machine. ${full} Pods fill it.`,
    `Square: a hollow node. ${full} Pods fill it.`,
    'Square: a hollow node',
    '□ = node',
  ],
};
