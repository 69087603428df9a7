/**
 * The programs that well-known images have besides their server. They exist as files, and report
 * that they are not simulated when they run. Those that are common commands, such as openssl, work.
 */
import { type FileTable, executable } from '../host/index.ts';

/** Returns lines of a directory and the programs in it. */
function programLines(name: string, tag: string): string {
  const [isAlpine, isSlim] = [tag.includes('alpine'), tag.includes('slim')];
  const openssl = isAlpine ? '' : '/usr/bin openssl';
  // The full images of languages are based on buildpack-deps.
  const buildTools =
    isAlpine || isSlim
      ? ''
      : '/usr/bin gcc g++ make git hg svn patch file unzip xz wget openssl ps top free pgrep pkill watch';
  switch (name) {
    case 'httpd':
      return `/usr/local/apache2/bin apxs checkgid dbmmanage fcgistarter htcacheclean htdbm
        /usr/local/apache2/bin htdigest htpasswd httxt2dbm logresolve rotatelogs suexec
        /usr/sbin update-ca-certificates
        ${isAlpine ? '/usr/bin perl' : openssl}`;
    case 'nginx':
    case 'nginxinc/nginx-unprivileged':
      return `/usr/sbin nginx-debug update-ca-certificates
        /usr/bin njs envsubst ${isSlim || /^1\.(\d|1[0-6])\b/.test(tag) ? '' : 'curl'}
        ${openssl}`;
    case 'redis':
      return '/usr/local/bin redis-benchmark redis-check-aof redis-check-rdb redis-sentinel gosu';
    case 'mysql':
      return `/usr/bin mysqldump mysqlpump mysqlsh mysql_config mysql_tzinfo_to_sql my_print_defaults
        /usr/bin microdnf rpm curl openssl xz zstd
        /usr/local/bin gosu`;
    case 'mariadb':
      return `/usr/bin mariadb-dump mariadb-backup mariadb-check mariadb-import mariadb-install-db
        /usr/bin mariadb-secure-installation mariadb-show mariadb-upgrade openssl ps top free
        /usr/local/bin gosu`;
    case 'postgres':
      return `/usr/local/bin createdb createuser dropdb dropuser initdb pg_basebackup pg_config pg_controldata
        /usr/local/bin pg_ctl pg_dump pg_dumpall pg_resetwal pg_restore pg_rewind pg_upgrade pgbench
        /usr/local/bin reindexdb vacuumdb gosu
        /usr/bin zstd
        ${isAlpine ? '/bin bash' : '/usr/bin gpg less xz locale-gen'}
        ${openssl}`;
    case 'python':
      return `/usr/local/bin pip pip3 pydoc pydoc3 idle3 python3-config
        /usr/sbin update-ca-certificates
        ${buildTools}
        ${openssl}`;
    case 'mongo':
      return `/usr/bin mongodump mongoexport mongofiles mongoimport mongorestore mongostat mongotop
        /usr/bin jq numactl openssl ps top free mongos ${/^[2-5]/.test(tag) ? 'mongo' : ''} ${/^[2-4]/.test(tag) ? '' : 'mongosh'}`;
    case 'tomcat':
      return `/usr/local/bin java javac jar jps jstack keytool
        /usr/local/tomcat/bin startup.sh shutdown.sh version.sh
        ${isAlpine || isSlim ? '' : '/usr/bin curl wget openssl ps top free'}`;
    case 'node':
      return `/usr/local/bin npm npx yarn yarnpkg corepack
        ${buildTools}`;
    case 'perl':
      return `/usr/local/bin cpan cpanm
        ${buildTools}`;
    case 'wordpress':
      return `/usr/local/bin php pecl docker-php-ext-install docker-php-ext-enable
        /usr/bin gcc make openssl ps top free`;
    case 'rabbitmq':
      return `/usr/local/bin rabbitmqctl rabbitmq-diagnostics rabbitmq-plugins rabbitmq-queues
        /usr/bin openssl ps top free`;
    case 'cassandra':
      return '/usr/local/bin cqlsh java';
    case 'nicolaka/netshoot':
      return `/usr/bin calicoctl ctop dhcping file fortio fping git grpcurl http iftop ip6tables iperf ipset
        /usr/bin iptraf-ng ltrace ncat ngrep nping nsenter perl python3 scapy snmpwalk speedtest-cli swaks
        /usr/bin tcptraceroute termshark tracepath trip websocat`;
    default:
      return '';
  }
}

/** Returns the files of the bundled programs of an image on Docker Hub. */
export function bundledPrograms(repository: string, tag: string): FileTable | undefined {
  const name = repository.replace(/^docker\.io\/(library\/)?/, '');
  const lines = programLines(name, tag);
  if (lines === '') return undefined;
  return Object.fromEntries(
    lines.split('\n').flatMap((line) => {
      const [directory, ...programs] = line.trim().split(/ +/);
      return programs.map((program) => [`${directory}/${program}`, executable(program)]);
    }),
  );
}
