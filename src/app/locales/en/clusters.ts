/** The texts for a world with several clusters. They load with its drawing. */
import type { ClustersMessages } from '../../../scene/clusters/messages.ts';

export const messages: ClustersMessages = {
  cluster: 'Cluster',
  currentContext: (name) => (name === '' ? 'current context' : `current context: ${name}`),
  current: 'current',
  karmada: ['Karmada control plane: no nodes, no Pods', 'no nodes, no Pods', 'no nodes'],
  karmadaEmpty: [
    'Create a Deployment and a PropagationPolicy here to run Pods in the members.',
    'No workloads',
  ],
  noWorkloads: 'No workloads',
  member: (ready) => (ready === 'True' ? 'Ready' : ready === 'False' ? 'Not ready' : 'Unknown'),
  notJoined: 'not joined',
  replicas: (count) => (count === 1 ? '1 replica' : `${count} replicas`),
  evicting: 'evicting',
};
