import type { CloudMessages } from '../../../scene/cloud/messages.ts';

export const messages: CloudMessages = {
  provider: ['run by the provider, not a node', 'run by the provider'],
  zone: (name) => name,
  noNodes: 'no nodes',
  phases: { Creating: 'creating', Draining: 'draining', Deleting: 'deleting' },
  revision: (revision) => `revision ${revision}`,
  disk: 'disk',
  diskStates: {
    detached: 'not attached',
    attaching: 'attaching…',
    attached: 'attached',
    detaching: 'detaching…',
    deleted: 'deleted',
  },
};
