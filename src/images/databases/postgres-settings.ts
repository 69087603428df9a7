/** The parameters and environment variables of PostgreSQL, and the options of its clients. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const postgresParameters: SettingsDeclaration = {
  program: 'postgres',
  kind: 'setting',
  source: 'postgresql.conf and -c',
  // The values are the ones that initdb writes.
  simulated: `text listen_addresses unix_socket_directories config_file hba_file data_directory
int port max_connections=100
text shared_buffers=128MB timezone=UTC|Etc/UTC log_timezone=UTC|Etc/UTC`,
  notSimulated: `bool ssl fsync hot_standby logging_collector jit autovacuum full_page_writes
text allow_* application_name archive_* array_nulls authentication_timeout autovacuum_* backend_*
text backslash_quote backtrace_* bgwriter_* bonjour* bytea_output check* client_* cluster_name commit_*
text compute_query_id constraint_exclusion cpu_* createrole_* cursor_* data_* datestyle db_* deadlock_*
text debug_* default_* dynamic_* effective_* enable_* escape_* event_* exit_on_error external_pid_file
text extra_float_digits force_* from_* geqo* gin_* gss_* hash_* hot_* huge_* icu_* ident_file idle_*
text ignore_* include* intervalstyle io_* jit_* join_* krb_* lc_* lo_* local_* lock_timeout log_*
text logical_* maintenance_* min_* multixact_* notify_* old_* parallel_* password_encryption
text plan_* post_* pre_* primary_* promote_* quote_* random_* recovery_* recursive_* remove_* reserved_*
text restart_* restore_* restrict_* row_security scram_* search_path send_* seq_* serializable_*
text session_* shared_memory_* shared_preload_libraries ssl_* standard_* statement_timeout stats_* subtransaction_* summarize_wal
text superuser_* sync* syslog_* tcp_* temp_* timezone_* trace_* track_* transaction_* transform_*
text max_files_* max_locks_* max_logical_* max_notify_* max_parallel_* max_pred_* max_prepared_*
text max_replication_slots max_slot_* max_stack_depth max_standby_* max_sync_* max_wal_* max_worker_*
text unix_socket_* update_* vacuum_* wal_* work_mem xml* zero_*`,
};

export const postgresFlags: SettingsDeclaration = {
  program: 'postgres',
  kind: 'flag',
  prefix: '-',
  simulated: 'text c D h k p N B\nbool i',
  notSimulated: 'bool e E F j l O P s T\ntext C d f r S t W',
};

export const postgresVariables: SettingsDeclaration = {
  program: 'the image postgres',
  kind: 'environment variable',
  simulated: `text POSTGRES_PASSWORD POSTGRES_USER POSTGRES_DB POSTGRES_HOST_AUTH_METHOD PGDATA PGPORT
text TZ=UTC|Etc/UTC LANG=en_US.utf8|en_US.UTF-8|C.UTF-8`,
  notSimulated: 'text POSTGRES_INITDB_*',
};

export const psqlFlags: SettingsDeclaration = {
  program: 'psql and pg_isready',
  kind: 'flag',
  simulated: `text host port username dbname command file timeout
text set=ON_ERROR_STOP=1|ON_ERROR_STOP=on variable=ON_ERROR_STOP=1|ON_ERROR_STOP=on
bool tuples-only no-align quiet list version no-psqlrc no-password password no-readline`,
  notSimulated: `bool help echo-* single-* csv html expanded field-separator-zero record-separator-zero
text log-file output field-separator pset record-separator table-attr`,
};
