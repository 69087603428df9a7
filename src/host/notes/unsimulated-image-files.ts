/**
 * The paths of well-known images that their documentation and common guides name, and that the simulated
 * images may lack. See github.com/docker-library/docs.
 */
import type { Files } from '../files/files.ts';

const ofPhp = `/usr/local/etc/php: conf.d/ php.ini-development php.ini-production
  /usr/local: lib/php/ include/php/`;

/**
 * The key has the files that identify an image, also in those built on it. Each line of the value has a
 * directory, and paths in it. A path that ends with a slash stands for everything in that directory.
 */
const pathsByImage: Readonly<Record<string, string>> = {
  '/etc/os-release': '/usr: src local/etc local/lib/ local/share/',
  '/usr/bin/yum': '/etc: yum.conf dnf/\n/usr/share: licenses/',
  '/etc/debian_version': '/var: lib/apt/lists cache/apt/\n/usr/share: locale/',
  '/etc/cassandra': `/etc/cassandra: cassandra-env.sh cassandra-rackdc.properties jvm.options jvm-server.options logback.xml
    /opt: cassandra/conf/ cassandra/lib/ cassandra/bin/cqlsh cassandra/bin/cassandra java/openjdk/
    /var/log: cassandra/`,
  '/usr/local/apache2/bin/apxs': `/usr/local/apache2: build/ cgi-bin/ error/ icons/ include/ modules/
    /usr/local/apache2/conf: magic original/`,
  '/usr/bin/mariadb-dump': `/etc/mysql: mariadb.cnf debian.cnf mariadb.conf.d/50-server.cnf mariadb.conf.d/50-client.cnf
    /var/log: mysql/
    /usr: share/mariadb/ share/mysql/ lib/mysql/`,
  '/usr/bin/mysqlpump': `/etc: my.cnf.d/ mysql/my.cnf mysql/mysql.conf.d/
    /var: lib/mysql-files/ log/mysqld.log
    /var/lib/mysql: auto.cnf ca.pem binlog.index performance_schema/ sys/`,
  '/usr/bin/mongodump': '/etc: mongod.conf.orig\n/var/log: mongodb/',
  '/usr/sbin/nginx-debug': '/etc/nginx: modules/\n/usr/lib: nginx/modules/',
  '/usr/local/bin/corepack': '/usr/local: lib/node_modules/ include/node/',
  '/usr/local/bin/cpanm': '/usr: local/lib/perl5/ src/app',
  '/usr/local/bin/pg_dump /usr/bin/locale-gen': `/etc: postgresql/ postgresql-common/
    /usr: lib/postgresql/ share/postgresql/`,
  '/usr/local/bin/pg_dump /sbin/apk': '/usr/local: lib/postgresql/ share/postgresql/',
  '/usr/local/bin/pydoc3 /usr/bin/gcc': '/usr/bin: python3',
  '/usr/local/bin/rabbitmqctl': `/etc/rabbitmq: conf.d/ enabled_plugins
    /var: lib/rabbitmq/mnesia/ log/rabbitmq/
    /opt: erlang/ rabbitmq/plugins/
    /: plugins/`,
  '/usr/local/tomcat/bin/startup.sh': `/usr/local/tomcat: lib/ native-jni-lib/ LICENSE README.md RELEASE-NOTES RUNNING.txt
    /usr/local/tomcat/bin: bootstrap.jar setclasspath.sh tomcat-juli.jar
    /usr/local/tomcat/conf: Catalina/ catalina.policy catalina.properties context.xml logging.properties
    /usr/local/tomcat/conf: server.xml tomcat-users.xml web.xml
    /usr/local/tomcat/webapps.dist: manager/META-INF/ host-manager/META-INF/ ROOT/WEB-INF/
    /opt: java/openjdk/`,
  '/usr/local/tomcat/webapps/manager/WEB-INF':
    '/usr/local/tomcat/webapps/manager: META-INF/context.xml WEB-INF/web.xml',
  '/etc/apache2/ports.conf': `${ofPhp}
    /etc/apache2: apache2.conf envvars conf-available/ conf-enabled/ mods-available/ mods-enabled/
    /etc/apache2: sites-available/ sites-enabled/
    /var: log/apache2/ www/html/index.php`,
  '/usr/local/bin/docker-php-ext-install': `/usr/src: wordpress/
    /var/www/html: .htaccess wp-admin/ wp-includes/ wp-config.php wp-config-docker.php wp-config-sample.php
    /var/www/html: wp-login.php wp-settings.php wp-content/plugins/ wp-content/themes/ wp-content/uploads/`,
  '/usr/local/bin/php /sbin/apk': `${ofPhp}
    /var/www/html: adminer.php designs/ index.php plugins/ plugins-enabled/`,
  '/usr/local/bin/mongo-express':
    '/app: app.js config.default.js lib/ package.json\n/: docker-entrypoint.sh',
  '/usr/local/bin/fluentd': '/etc/fluent: config.d/ fluent.conf',
  '/usr/bin/termshark': '/root: .zshrc .oh-my-zsh/ motd',
};

/** Returns the absolute paths that the real image of a container with these files has. */
export function realImagePaths(files: Files): string[] {
  return Object.entries(pathsByImage)
    .filter(([markers]) => markers.split(' ').every((path) => files.stat(path) !== undefined))
    .flatMap(([, lines]) => lines.split('\n'))
    .flatMap((line) => {
      const [directory = '', ...names] = line.trim().split(/:? +/);
      return names.map((name) => `${directory === '/' ? '' : directory}/${name}`);
    });
}
