/**
 * Facts about the real registries. They distinguish an image that Kubarium lacks from a
 * misspelled one.
 */
import { isTypoOf } from '../../lib/suggestions.ts';

/** Docker Hub's official images, including the retired ones, which can still be pulled. */
export const officialImages: ReadonlySet<string> = new Set(
  `adminer adoptopenjdk aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall arangodb
  archlinux azul-zulu backdrop bash bonita buildpack-deps busybox caddy cassandra celery centos chronograf
  cirros clearlinux clefos clickhouse clojure composer consul convertigo couchbase couchdb crate crux dart
  debian django docker docker-dev drupal eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx
  erlang espocrm euleros express-gateway fedora flink fluentd friendica fsharp gazebo gcc geonetwork ghost
  glassfish golang gradle groovy haproxy haskell haxe hello-seattle hello-world hipache hitch hola-mundo httpd
  hylang ibm-semeru-runtimes ibmjava influxdb iojs irssi java jenkins jetty jobber joomla jruby julia
  kaazing-gateway kapacitor kibana known kong krakend lightstreamer liquibase logstash mageia mariadb matomo
  maven mediawiki memcached mongo mongo-express monica mono mysql nats nats-streaming neo4j neurodebian
  nextcloud nginx nim node notary nuxeo odoo open-liberty openjdk opensuse oraclelinux orientdb owncloud
  percona perl photon php php-zendserver phpmyadmin piwik plone postfixadmin postgres pypy python r-base
  rabbitmq rails rakudo-star rapidoid redis redmine registry rethinkdb rocket.chat rockylinux ros ruby rust
  sapmachine satosa scratch sentry silverpeas sl solr sonar-scanner-cli sonarqube sourcemage spark spiped
  storm swarm swift swipl teamspeak telegraf thrift tomcat tomee traefik ubuntu ubuntu-debootstrap
  ubuntu-upstart unit varnish vault websphere-liberty wordpress xwiki yourls znc zookeeper`.split(
    /\s+/,
  ),
);

/** Well-known repositories of Docker Hub that are not official images. */
export const popularRepositories: readonly string[] =
  `envoyproxy/envoy fluent/fluent-bit fluent/fluentd gitea/gitea grafana/grafana hashicorp/consul hashicorp/vault
  jenkins/jenkins minio/minio prom/alertmanager prom/node-exporter prom/prometheus`
    .split(/\s+/)
    .map((name) => `docker.io/${name}`);

/** Whether a host is one of the registries that the simulated images come from. */
export const isKnownRegistry = (host: string): boolean =>
  /^(docker\.io|registry\.k8s\.io|((k8s|asia|eu|us)\.)?gcr\.io|quay\.io|ghcr\.io|us-docker\.pkg\.dev)$/.test(
    host,
  );

/**
 * The mirrors that guides use: the start of a repository's location, and what it stands for.
 *
 * Simplified (Container images; note registryMirror): The well-known mirrors of Docker Hub and registry.k8s.io all work,
 * also those that have closed or need an account.
 */
const mirrors: readonly (readonly [RegExp, string])[] = [
  [/^(m\.daocloud\.io|swr\.cn-north-4\.myhuaweicloud\.com\/ddn-k8s)\//, ''],
  [/^registry(\.cn-\w+)?\.aliyuncs\.com\/google_containers\//, 'registry.k8s.io/'],
  [/^k8s(-gcr)?\.(m\.daocloud\.io|nju\.edu\.cn|dockerproxy\.(com|net))\//, 'registry.k8s.io/'],
  [/^(gcr|ghcr|quay)\.(m\.daocloud\.io|nju\.edu\.cn|dockerproxy\.(com|net))\//, '$1.io/'],
  [/^((registry-1|index)\.docker\.io|registry\.(hub\.docker|docker-cn)\.com)\//, 'docker.io/'],
  [
    /^(mirror\.(gcr\.io|ccs\.tencentyun\.com|baidubce\.com)|hub-mirror\.c\.163\.com)\//,
    'docker.io/',
  ],
  [
    /^(\w+\.mirror\.(aliyuncs|swr\.myhuaweicloud)\.com|dockerproxy\.(com|net)|hub\.rat\.dev)\//,
    'docker.io/',
  ],
  [
    /^docker\.(m\.daocloud\.io|1ms\.run|1panel\.live|xuanyuan\.me|(mirrors\.\w+|nju)\.edu\.cn)\//,
    'docker.io/',
  ],
  [/^((asia|eu|us)\.)?gcr\.io\/(google[_-]containers|k8s-artifacts-prod)\//, 'registry.k8s.io/'],
  [/^k8s\.gcr\.io\//, 'registry.k8s.io/'],
  [/^gcr\.io\/google_samples\//, 'gcr.io/google-samples/'],
  [/^(public\.ecr\.aws|ecr-public\.aws\.com)\/docker\//, 'docker.io/'],
];

/** Returns the repositories that a location may stand for, the most likely first. */
export function originsOf(location: string): readonly string[] {
  const mirror = mirrors.find(([start]) => start.test(location));
  if (mirror === undefined) return [location];
  const origin = location.replace(...mirror);
  // Aliyun flattens paths such as coredns/coredns. Hub mirrors accept official images' short names.
  const flat = /^(registry\.k8s\.io|docker\.io)\/([^/]+)$/.exec(origin);
  if (flat === null) return [origin];
  if (flat[1] === 'docker.io') return [`docker.io/library/${flat[2]}`];
  return [
    origin,
    `${origin}/${flat[2]}`,
    `registry.k8s.io/ingress-nginx/${flat[2]?.replace('nginx-ingress-', '')}`,
  ];
}

/** Whether a host mirrors Docker Hub, and belongs neither to Docker nor to Google. */
export const isHubMirror = (host: string): boolean =>
  !/(docker\.(io|com)|gcr\.io)$/.test(host) && originsOf(`${host}/x`)[0] === 'docker.io/library/x';

/** The repositories whose tags are all known, or whose versions are known up to the newest. */
const withKnownTags = /^docker\.io\/kubarium\/|\/(kubernetes-bootcamp|hello-app)$/;
const withKnownVersions =
  /^docker\.io\/library\/|\/(kube-[a-z-]+|pause|etcd|coredns|nginx-unprivileged)$/;

const variant = new RegExp(
  `^(${String.raw`alpine[\d.]* slim stable mainline perl otel latest lts current edge musl glibc uclibc debian ubuntu
  oracle oraclelinux\d+ ubi\d* apache fpm cli management threaded minimal innovation 32bit php[\d.]+ j(dk|re)\d*
  temurin corretto al2(023)? openjdk nanoserver windowsservercore ltsc\d+ 1809 wheezy jessie stretch buster bullseye bookworm
  trixie forky sid testing unstable oldstable experimental backports precise trusty xenial bionic focal jammy
  lunar mantic noble oracular plucky questing resolute rolling devel rawhide centos[\d.]+ argon boron carbon dubnium
  erbium fermium gallium hydrogen iron jod krypton 20\d{6} \d`.replace(/\s+/g, '|')})$`,
);

/**
 * Whether a repository is likely to have a tag besides the `known` ones. Where the versions are known,
 * the tag has only the usual words for variants, and a version that is not far beyond them.
 * Elsewhere, any tag is likely except a misspelled word, such as `gren` for `green`.
 */
export function isLikelyTag(repository: string, tag: string, known: readonly string[]): boolean {
  if (withKnownTags.test(repository)) return false;
  if (!withKnownVersions.test(repository))
    return !known.some((other) => /^\D+$/.test(other) && isTypoOf(tag, other));
  const versionOf = (text: string): readonly number[] | undefined =>
    /^v?(\d{1,7}(\.\d+){0,3})(-|$)/.exec(text)?.[1]?.split('.').map(Number);
  const hasPreviews = !/\/(busybox|httpd|nginx.*)$/.test(repository);
  const released = hasPreviews
    ? tag.replace(/(?<=\d)-?(rc|alpha|beta|[abM](?=\d))\.?\d*/, '')
    : tag;
  const version = versionOf(released);
  const words = released.split('-').slice(version === undefined ? 0 : 1);
  if (!words.every((word) => variant.test(word))) return false;
  if (version === undefined) return true;
  const [major = 0, minor = 0, patch = 0] = version;
  const versions = known.map(versionOf).filter((one) => one !== undefined);
  const alike = versions.filter(([other]) => other === major);
  // A repository that has stayed at major version 0 or 1 is unlikely to have the next one.
  const isMajorLikely = versions.some(([other = 0]) => major <= other + (other > 2 ? 2 : 0));
  const isMinorLikely = minor <= 25 || alike.some(([, other = 0]) => minor <= other + 3);
  return (
    isMajorLikely &&
    isMinorLikely &&
    (patch <= 60 || versions.some(([, , other = 0]) => other > 60))
  );
}
