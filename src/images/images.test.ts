import { expect, test } from 'vitest';
import { type Image, ImageRegistry, parseReference } from '../host/runtime/index.ts';
import { workloadImages } from './index.ts';

const program = { name: 'sh' };
const shared = { sh: program, commands: { kubectl: { name: 'kubectl' } } };
const oldest = new ImageRegistry(() => workloadImages(shared));
const newer = new ImageRegistry(() => workloadImages(shared, 'v1.34.0'));

function find(name: string, registry = oldest): Image | string {
  const reference = parseReference(name);
  return typeof reference === 'string' ? reference : registry.find(reference.repository, reference);
}

function errorOf(name: string): string {
  const found = find(name);
  return typeof found === 'string' ? found : 'found';
}

test.each([
  ['nginx', 'found'],
  ['registry.k8s.io/pause:3.10', 'found'],
  ['docker.m.daocloud.io/library/nginx', 'found'],
  ['docker.m.daocloud.io/nginx', 'found'],
  ['m.daocloud.io/registry.k8s.io/pause:3.9', 'found'],
  ['registry.aliyuncs.com/google_containers/pause:3.9', 'found'],
  ['ngnix', 'denied'],
  ['docker.m.daocloud.io/library/ngnix', 'not-found'],
  ['nginx:1.161', 'not-found'],
  ['nginx:1.91', 'not-found'],
  ['nginx:9.9', 'not-found'],
  ['nginx:latets', 'not-found'],
  ['nginx:1.27-alpnie', 'not-found'],
  ['nginx:1.13.12-alpine-perl', 'lacking'],
  ['python:3.11-slim-bookworm', 'found'],
  ['node:20.11.1-alpine3.19', 'found'],
  ['node:18-bullseye-slim', 'found'],
  ['nginx:bookworm', 'found'],
  ['debian:bookworm-20240701-slim', 'found'],
  ['debian:12.5', 'found'],
  ['busybox:glibc', 'found'],
  ['mysql:8.0-oracle', 'found'],
  ['tomcat:9.0-jdk17-temurin', 'found'],
  ['wordpress:6.2-apache', 'found'],
  ['wordpress:php8.2-apache', 'found'],
  ['redis:3.0', 'found'],
  ['fedora', 'found'],
  ['gcr.io/google_containers/busybox', 'found'],
  ['gcr.io/google_containers/echoserver:1.4', 'found'],
  ['quay.io/fluentd_elasticsearch/fluentd:v5.0.1', 'found'],
  ['nginx:1.161-bookworm', 'not-found'],
  ['python:3.11-slim-bookwrom', 'not-found'],
  ['gcr.io/kuar-demo/kuard-amd64:gren', 'not-found'],
  ['traefik/whoami:latets', 'not-found'],
  ['node:99', 'not-found'],
  ['gcr.io/google-samples/kubernetes-bootcamp:v10', 'not-found'],
  ['wordpress:6-fpm', 'lacking'],
  ['redis:3.0-nanoserver', 'lacking'],
  ['alpine:20240606', 'lacking'],
  ['stefanprodan/podinfo:master', 'lacking'],
  ['postgres:19beta1', 'lacking'],
  ['nginx:1.31-rc', 'not-found'],
  ['ghost', 'lacking'],
  ['fsharp', 'lacking'],
  ['clickhouse', 'lacking'],
  ['gcr.io/distroless/nodejs20-debian11', 'found'],
  ['jane/shop:1.0', 'lacking'],
  ['us-central1-docker.pkg.dev/jane/apps/shop:1', 'lacking'],
  [`busybox@sha256:${'f'.repeat(64)}`, 'lacking'],
])('the registry answers %s with %s', (name, answer) => {
  expect(errorOf(name)).toBe(answer);
});

test('the documentation’s mistyped tag does not exist, but the real tags do', () => {
  expect(errorOf('nginx:1.161')).not.toBe('found');
  for (const tag of [
    '1.7.9',
    '1.14.2',
    '1.16.1',
    '1.25',
    '1.27',
    '1.28',
    '1.29',
    'latest',
    'alpine',
  ]) {
    expect(errorOf(`nginx:${tag}`)).toBe('found');
  }
});

test('the welcome pages have the sizes that access logs show', () => {
  const sizeOf = (name: string) => {
    const found = find(name);
    return typeof found === 'string' ? 0 : found.files['/usr/share/nginx/html/index.html']?.length;
  };
  expect(sizeOf('nginx:1.14.2')).toBe(612);
  expect(sizeOf('nginx:1.25')).toBe(615);
});

test.each([
  ['nginx', 'NGINX_VERSION', '1.29.0', '1.31.4'],
  ['nginx:1.28', 'NGINX_VERSION', '1.28.0', '1.28.3'],
  ['nginx:1.30-alpine', 'NGINX_VERSION', '1.30.4', '1.30.4'],
  ['redis:8', 'REDIS_VERSION', '8.0.2', '8.10.1'],
  ['python:slim', 'PYTHON_VERSION', '3.13.3', '3.14.7'],
  ['postgres', 'PGDATA', '/var/lib/postgresql/data', '/var/lib/postgresql/18/docker'],
])('%s has %s=%s in the oldest release, and %s in newer ones', (name, variable, before, after) => {
  expect(find(name)).toHaveProperty(['env', variable], before);
  expect(find(name, newer)).toHaveProperty(['env', variable], after);
});

test('a kubectl image runs the release of its tag', () => {
  const path = ['programs', '/usr/local/bin/kubectl', 'release'];
  expect(find('registry.k8s.io/kubectl:v1.34.2')).toHaveProperty(path, 'v1.34.2');
  expect(find('alpine/kubectl')).not.toHaveProperty(path);
});

test.each([
  ['python:3.11-slim-bookworm', '/etc/debian_version', '12'],
  ['redis:7-alpine3.19', '/etc/alpine-release', '3.19'],
  ['nginx:alpine', '/usr/bin/curl', 'curl'],
])('%s has %s', (name, path, text) => {
  expect(find(name, newer)).toHaveProperty(['files', path], expect.stringContaining(text));
});
