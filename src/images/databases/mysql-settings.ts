/** The options and environment variables of MySQL and MariaDB. Names are written with dashes. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const simulated = `text bind-address datadir socket tmpdir user ignore-db-dir defaults-file
text innodb-buffer-pool-size performance-schema skip-performance-schema
int port server-id
bool skip-networking skip-name-resolve version`;

export const mysqldOptions: SettingsDeclaration = {
  program: 'mysqld',
  kind: 'setting',
  source: 'my.cnf and the command line',
  simulated,
  notSimulated: `text activate-* admin-* allow-* archive authentication-* auto-* autocommit
text automatic-* back-log basedir big-tables binlog-* blackhole block-* bulk-* caching-* character-*
text check-* chroot collation-server completion-type concurrent-insert connect-timeout connection-*
text console core-file create-* cte-* daemonize default-* defaults-* delay* disable* disconnect-*
text div-* early-* enable-* end-* enforce-* eq-* event-scheduler expire-logs-days explain-* explicit-*
text external-locking federated flush* ft-* gdb general-* generated-* global-* group-* gtid-* help
text histogram-* host-cache-size information-* init* innodb* interactive-timeout internal-* join-*
text keep-* key* large-pages lc-* local-infile lock-* log-* long-query-time low-* lower-case-*
text mandatory-roles master-* memlock min-* myisam-* mysql-native-* mysqlx* ndb* net-* ngram*
text offline-mode old* open-files-limit optimizer-* parser-* partial-* password-* performance-schema*
text persist* pid-file plugin-* port-open-timeout preload-* print-* profiling* protocol-* query-*
text range-* read-* regexp-* relay-* replica* report-* require-* restrict-* rpl-* safe-* schema-*
text secondary-* secure-* select-* server-id-bits session-* set-* sha256-* show-* skip-* slave-*
text slow-* sort-* source-* sql-* ssl* stored-* super-* symbolic-links sync-* sysdate-* table*
text tc-* temptable-* terminology-* thread-* tls-* tmp-table-size transaction-* updatable-* upgrade
text max-allowed-packet max-binlog-* max-connect-errors max-connections max-delayed-* max-digest-*
text max-error-count max-execution-time max-heap-* max-join-size max-length-* max-points-* max-prepared-*
text max-relay-* max-seeks-* max-sort-length max-sp-* max-user-connections max-write-*
text validate-* verbose wait-timeout windowing-* xa-*`,
};

export const mariadbdOptions: SettingsDeclaration = {
  program: 'mariadbd',
  kind: 'setting',
  source: 'my.cnf and the command line',
  simulated,
  notSimulated: 'text *',
};

export const mysqlVariables: SettingsDeclaration = {
  program: 'the images mysql and mariadb',
  kind: 'environment variable',
  simulated: `text MYSQL_ROOT_PASSWORD MYSQL_ALLOW_EMPTY_PASSWORD MYSQL_RANDOM_ROOT_PASSWORD
text MYSQL_ROOT_HOST MYSQL_DATABASE MYSQL_USER MYSQL_PASSWORD MARIADB_ROOT_PASSWORD
text MARIADB_ALLOW_EMPTY_ROOT_PASSWORD MARIADB_RANDOM_ROOT_PASSWORD MARIADB_ROOT_HOST
text MARIADB_DATABASE MARIADB_USER MARIADB_PASSWORD TZ=UTC|Etc/UTC`,
  notSimulated: `text MYSQL_ONETIME_PASSWORD MYSQL_INITDB_SKIP_TZINFO MARIADB_INITDB_SKIP_TZINFO
text MARIADB_ROOT_PASSWORD_HASH* MARIADB_PASSWORD_HASH* MARIADB_AUTO_UPGRADE MARIADB_MYSQL_LOCALHOST_*
text MARIADB_DISABLE_UPGRADE_BACKUP MARIADB_REPLICATION_* MARIADB_MASTER_HOST MARIADB_HEALTHCHECK_GRANTS
text MARIADB_USER_HOST`,
};

export const mysqlClientFlags: SettingsDeclaration = {
  program: 'mysql and mysqladmin',
  kind: 'flag',
  // All text is UTF-8, and there is no completion of names.
  simulated: `text host port user database execute socket protocol connect-timeout defaults-file
text defaults-extra-file default-character-set=utf8|utf8mb4
bool password table vertical batch silent skip-column-names force version no-auto-rehash no-defaults`,
  notSimulated: `bool help auto-* binary-* column-* comments compress debug* enable-* html
bool xml named-commands ignore-spaces local-infile no-beep line-numbers skip-* unbuffered one-database
bool pager quick raw reconnect get-server-public-key safe-updates i-am-a-dummy verbose wait syslog
bool show-warnings sigint-ignore connect-expired-password relative ssl
text bind-address character-sets-dir delimiter histignore init-* dns-srv-name prompt server-* ssl-*
text tls-* tee max-* net-* select-limit plugin-* default-auth compression-* zstd-* load-* login-path
text count sleep shutdown-timeout`,
};
