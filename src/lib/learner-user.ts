/** Whether an API user is the learner: kubeadm's administrator, or the user that minikube creates. */
export const isLearnerUser = (user: string): boolean =>
  user === 'kubernetes-admin' || user === 'minikube-user';
