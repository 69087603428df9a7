/** The directives of redis.conf, and the options of redis-cli. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const redisDirectives: SettingsDeclaration = {
  program: 'redis-server',
  kind: 'directive',
  source: 'redis.conf and the command line',
  simulated: `text bind dir dbfilename appendfilename appenddirname logfile requirepass masterauth include
list save replicaof slaveof
int port
bool appendonly protected-mode daemonize stop-writes-on-bgsave-error
text maxmemory=0 maxmemory-policy=noeviction appendfsync=always|everysec loglevel=notice timeout=0`,
  notSimulated: `int maxclients databases hz tcp-backlog tcp-keepalive
bool cluster-enabled rdbchecksum rdbcompression
text acl* active* always-show-logo aof* auto-aof-* bgsave* bind-source-addr bio* busy-* client-*
text cluster-* crash-* disable-thp dynamic-hz enable-* hash-* hide-* hll-* ignore-warnings io-*
text jemalloc-* latency-* lazyfree-* lfu-* list-* loadmodule locale-* lua-* masteruser max-* maxmemory-*
text min-* no-appendfsync-* notify-* oom-* pidfile proc-* propagation-* proto-* rdb-* rename-command
text repl-* replica-* sanitize-* server* set-* shutdown-* slave-* slowlog-* socket-* stream-*
text supervised syslog-* tls-* tracking-* unixsocket* user zset-*`,
};

export const redisVariables: SettingsDeclaration = {
  program: 'the image redis',
  kind: 'environment variable',
  simulated: '',
  notSimulated: 'text SKIP_DROP_PRIVS SKIP_FIX_PERMS',
};

export const redisCliFlags: SettingsDeclaration = {
  program: 'redis-cli',
  kind: 'flag',
  // Cluster mode changes nothing for a server that is not in a cluster.
  simulated: `text host port pass uri db=0 user=default
bool exit-on-error raw no-raw no-auth-warning cluster-mode version`,
  notSimulated: `bool askpass resp2 resp3 stdin tls insecure quoted-input csv json quoted-json stat
bool latency* replica pipe bigkeys memkeys hotkeys keystats scan ldb* verbose help
text socket repeat interval timeout delimiter sni cacert* cert key tls-* show-pushes lru-test rdb
text functions-rdb pipe-timeout memkeys-samples pattern count quoted-pattern intrinsic-latency eval cluster`,
};
