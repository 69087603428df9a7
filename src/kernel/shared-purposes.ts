/**
 * The purposes that Kubarium 1.1.0 drew from one stream for each site. Stored histories still do.
 * Never add one: with a stream of its own, a new purpose changes none of their values.
 */
export const sharedPurposes: ReadonlySet<string> = new Set([
  'boot time',
  'cluster IP',
  'container timing',
  'device',
  'DNS answer',
  'DNS query',
  'ephemeral port',
  'id',
  'iptables match',
  'leader election',
  'name',
  'node port',
  'packet delay',
  'packet loss',
  'Pod sync',
  'program',
  'proxy endpoint',
  'pull time',
  'Raft timing',
  'retry delay',
  'scheduler tie',
  'uid',
  'watch timeout',
]);
