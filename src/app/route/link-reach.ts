/** Finds out who can open a link to this page. */

export type LinkReach = 'computer' | 'network' | 'internet';

const loopback =
  /^(localhost|.+\.localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f..:\w+\])$/;
/** Private, link-local and shared (100.64.0.0/10) addresses. */
const privateIpv4 =
  /^(10\.\d+|172\.(1[6-9]|2\d|3[01])|192\.168|169\.254|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$/;
const privateIpv6 = /^\[(f[cd]\w\w|fe[89ab]\w):/;
const localName = /^[^.:]+$|\.(local|lan|internal|home\.arpa)$/;

export function reachOf({ protocol, hostname }: Pick<URL, 'protocol' | 'hostname'>): LinkReach {
  const host = hostname.replace(/\.$/, '');
  if (protocol === 'file:' || loopback.test(host)) return 'computer';
  const isPrivate = [privateIpv4, privateIpv6, localName].some((pattern) => pattern.test(host));
  return isPrivate ? 'network' : 'internet';
}
