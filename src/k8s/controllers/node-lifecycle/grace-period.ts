/**
 * The default of `--node-monitor-grace-period`: how long a node may send no heartbeat before it is
 * marked Unknown. 50 s since 1.32, 40 s before.
 */
export const nodeMonitorGracePeriodMs = 50_000;
