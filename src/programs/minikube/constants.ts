/** The names, addresses and paths of minikube 1.36.0 with its default profile. */
export const minikubeVersion = 'v1.36.0';
export const minikubeCommit = 'f8f52f5de11fc6ad8244afac475e1d0f96841df1';

/** The name of the profile, the machine, the Node and the kubeconfig's entries. */
export const profileName = 'minikube';
export const nodeIp = '192.168.49.2';
export const apiPort = 8443;
export const serviceCidr = '10.96.0.0/12';
export const podCidr = '10.244.0.0/16';

/** The kubeconfig on the node. It exists once the cluster is set up. */
export const nodeKubeconfig = '/var/lib/minikube/kubeconfig';

/** The public key that the node accepts for the users docker and root. */
export const machineKey =
  'ssh-rsa AAAAB3NzaC1yc2EAAAADAQABKubariumKubariumKubariumKubariumminikube\n';
