/** The texts for a session whose cluster keeps a rule of an earlier version. */
import { englishMoveWords } from '../../../lib/new-cluster.ts';

export const messages = {
  ...englishMoveWords,
  notice: (rules: readonly string[]) =>
    `An earlier version started this cluster, so it keeps ${rules.join(' and ')}. New commands get all other updates.`,
  offer: 'New cluster…',
  title: 'Continue in a new cluster',
  gives: 'You get a new cluster with your files and objects. This session stays in “Stored work”.',
  handBuilt: 'If you built the cluster with kubeadm or minikube, you must build it again.',
  action: 'Continue',
  moving: 'Copying your files and objects…',
  interrupted: 'The copying was interrupted. Your session is unchanged.',
  done: 'You continue in a new cluster. The earlier session is in “Stored work”.',
};
