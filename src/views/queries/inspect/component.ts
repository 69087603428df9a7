/** Lists the caches that a daemon keeps. */
import { Actor } from '../../../kernel/index.ts';
import type { Machine } from '../../../host/index.ts';
import type { Table } from './tables.ts';

/** Subjects of the charts that a daemon on a machine has for itself. */
function ownSubjects(machine: string, daemon: string): readonly string[] {
  return [
    `${daemon} ${machine}`, // etcd, flanneld, kube-proxy
    daemon, // A leader election's subject is the Lease's name.
    ...(daemon === 'kube-apiserver' ? [`${machine} apiserver`] : []),
    ...(daemon === 'kubelet' ? [`lease ${machine}`] : []),
  ];
}

const isCacheOf = (daemon: string) => (subject: string) =>
  daemon === 'kube-apiserver'
    ? subject.startsWith('watch-cache ')
    : subject.startsWith(`${daemon} `);

/** Returns a table of the daemon's caches and their states. */
export function reflectorTable(machine: Machine, daemon: string): Table {
  const own = ownSubjects(machine.name, daemon);
  const isCache = isCacheOf(daemon);
  const rows: string[][] = [];
  for (const receiver of machine.site.activeReceivers) {
    if (!(receiver instanceof Actor)) continue;
    const { subject, value } = receiver as Actor<never>;
    if (!isCache(subject) || own.includes(subject)) continue;
    rows.push([subject.slice(subject.indexOf(' ') + 1), String(value)]);
  }
  return { title: 'Caches', columns: ['RESOURCE', 'STATE'], rows };
}
