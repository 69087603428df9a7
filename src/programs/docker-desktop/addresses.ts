/** The names and addresses of Docker Desktop. */

/** The name of the machine, the Node and the kubeconfig's entries. */
export const desktopNode = 'docker-desktop';
export const desktopNodeIp = '192.168.65.3';
export const desktopHostIp = '192.168.65.254';

/** The program that holds a Service's port on the laptop. Its first argument is `NAMESPACE/NAME`. */
export const desktopProxy = 'com.docker.vpnkit';

/** The lines that Docker Desktop adds to the laptop's /etc/hosts. */
export const desktopHostsLines = '127.0.0.1 kubernetes.docker.internal\n';

/** Returns the address of a name that only the name server of the world `desktop` knows. */
export function desktopAddressOf(name: string): string | undefined {
  if (/^(host|gateway|kubernetes)\.docker\.internal$/.test(name)) return desktopHostIp;
  return name.endsWith('.localhost') ? '127.0.0.1' : undefined;
}
