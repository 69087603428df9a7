/** The Deployment controller's Events. Upstream: pkg/controller/deployment/sync.go. */
import type { Deployment } from '../../../api/types.gen.ts';
import type { ObjectEvent, WriteFailure } from '../../client/index.ts';

export const deploymentEvents = {
  scaled: (about: Deployment, set: string, from: number, to: number): ObjectEvent => ({
    about,
    draft: {
      type: 'Normal',
      reason: 'ScalingReplicaSet',
      message: `Scaled ${to > from ? 'up' : 'down'} replica set ${set} from ${from} to ${to}`,
    },
  }),
  notCreated: (about: Deployment, set: string, { message }: WriteFailure): ObjectEvent => ({
    about,
    draft: {
      type: 'Warning',
      reason: 'ReplicaSetCreateError',
      message: `Failed to create new replica set "${set}": ${message}`,
    },
  }),
  selectsAll: (about: Deployment): ObjectEvent => ({
    about,
    draft: {
      type: 'Warning',
      reason: 'SelectingAll',
      message: 'This deployment is selecting all pods. A non-empty selector is required.',
    },
  }),
};
