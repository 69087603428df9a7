/** The options of exports(5) and nfs(5). Those for caching and tuning count as simulated: they change no content. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const exportSettings: SettingsDeclaration = {
  program: 'exportfs',
  kind: 'setting',
  source: '/etc/exports',
  simulated: `bool ro rw root_squash no_root_squash all_squash no_all_squash secure insecure sync async
bool wdelay no_wdelay subtree_check no_subtree_check hide nocrossmnt acl no_acl
bool secure_locks insecure_locks auth_nlm no_auth_nlm
int anonuid anongid
text fsid sec=sys`,
  notSimulated: `bool crossmnt nohide nordirplus pnfs no_pnfs security_label
text mountpoint mp refer replicas squash_uids squash_gids xprtsec`,
};

/** An export's choices for when the server confirms a write, the default first. */
export const writeModes = ['sync', 'async'] as const;

export const mountSettings: SettingsDeclaration = {
  program: 'mount.nfs',
  kind: 'setting',
  source: 'mount options',
  simulated: `bool defaults ro rw hard soft softerr fg resvport noresvport auto noauto nofail _netdev
bool intr nointr lock nolock sync async ac noac cto nocto acl noacl tcp rdirplus nordirplus
bool atime noatime diratime nodiratime relatime norelatime strictatime exec suid dev nosuid nodev nouser
bool sharecache sloppy
int port retry timeo retrans rsize wsize minorversion nconnect namlen
int actimeo acregmin acregmax acdirmin acdirmax
text vers nfsvers proto=tcp sec=sys lookupcache local_lock`,
  notSimulated: `bool bg udp rdma noexec user users owner group fsc nofsc nosharecache softreval nosoftreval
bool migration nomigration trunkdiscovery notrunkdiscovery x-*
text addr clientaddr comment context mounthost mountport mountproto mountvers max_connect write xprtsec`,
};
