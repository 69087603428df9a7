/** The programs of nfs-utils and rpcbind. A machine has them once their packages are installed. */
import type { Program } from '../../host/index.ts';
import { rpcbind, rpcNfsd } from './daemons.ts';
import { exportfs } from './exportfs.ts';
import { mountNfs } from './mount-nfs.ts';
import { rpcinfo, showmount } from './queries.ts';

export const nfsPrograms: readonly Program[] = [
  exportfs,
  mountNfs,
  rpcbind,
  rpcinfo,
  rpcNfsd,
  showmount,
];
