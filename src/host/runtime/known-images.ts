/**
 * The Docker Hub names that beginners' tutorials use. They distinguish an image that Kubarium lacks
 * from a misspelled one.
 */

/** Official images. */
export const officialImages = (): ReadonlySet<string> =>
  new Set(
    `adminer aerospike almalinux alpine amazoncorretto amazonlinux arangodb archlinux bash bonita buildpack-deps
  busybox caddy cassandra chronograf cirros clearlinux clojure composer consul couchbase couchdb crate dart
  debian docker drupal eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx erlang fedora flink
  fluentd friendica gazebo gcc geonetwork ghost golang gradle groovy haproxy haskell haxe hello-world hitch
  httpd hylang ibmjava influxdb irssi java jenkins jetty joomla jruby julia kapacitor kibana kong lightstreamer
  liquibase logstash mageia mariadb matomo maven mediawiki memcached mongo mongo-express monica mysql nats
  nats-streaming neo4j neurodebian nextcloud nginx node odoo open-liberty openjdk opensuse oraclelinux
  orientdb percona perl photon php phpmyadmin plone postfixadmin postgres pypy python r-base rabbitmq rakudo-star
  redis redmine registry rethinkdb rocket.chat rockylinux ros ruby rust sapmachine scratch silverpeas solr
  sonarqube spark spiped storm swift swipl telegraf tomcat tomee traefik ubuntu unit varnish vault websphere-liberty
  wordpress xwiki yourls znc zookeeper`.split(/\s+/),
  );

/** Large publishers. Any image of theirs is assumed to exist. */
export const publishers = (): ReadonlySet<string> =>
  new Set(
    `alpine apache argoproj bitnami bitnamilegacy bmuschko calico cilium cloudflare confluentinc containous crossplane
  datadog dynatrace elastic envoyproxy falcosecurity fluent flannel gitea gitlab google grafana hashicorp istio
  jaegertracing jenkins jupyter k8s keycloak kiali kindest kodekloud kong kubernetesui linkerd linuxserver localstack
  longhornio mcp metallb minio mysql neo4j newrelic nginx nginxinc nginxdemos opensearchproject openzipkin
  portainer portworx prom prometheuscommunity quay rancher redis redislabs rook sonatype strimzi temporalio
  tensorflow tigera traefik vault velero weaveworks wurstmeister`.split(/\s+/),
  );

/** Other public registries. */
export const registries = (): ReadonlySet<string> =>
  new Set(
    `registry.k8s.io k8s.gcr.io gcr.io quay.io ghcr.io mcr.microsoft.com public.ecr.aws us-docker.pkg.dev
  docker.elastic.co registry.gitlab.com nvcr.io registry.access.redhat.com registry.redhat.io cgr.dev
  docker.n8n.io lscr.io`.split(/\s+/),
  );
