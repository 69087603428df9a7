/** The official image `registry`, a container registry that stores its images in a volume. */
import { executable } from '../../host/index.ts';
import { type TagDefinition, defineImage } from '../define-image.ts';
import { registryEntryPoint, registryProgram } from './program.ts';

const MB = 1_000_000;

const configFile = (mayDelete: boolean): string => `version: 0.1
log:
  fields:
    service: registry
storage:${mayDelete ? '\n  delete:\n    enabled: true' : ''}
  cache:
    blobdescriptor: inmemory
  filesystem:
    rootdirectory: /var/lib/registry
http:
  addr: :5000
  headers:
    X-Content-Type-Options: [nosniff]
health:
  storagedriver:
    enabled: true
    interval: 10s
    threshold: 3
`;

function release(version: string): TagDefinition {
  const isV3 = version.startsWith('3');
  const path = isV3 ? '/etc/distribution/config.yml' : '/etc/docker/registry/config.yml';
  return {
    sizeBytes: (isV3 ? 18.6 : 10.1) * MB,
    command: [path],
    files: {
      [path]: configFile(isV3),
      '/var/lib/registry/': '',
      '/entrypoint.sh': executable('sh'),
      '/bin/registry': executable('registry'),
    },
    programs: { '/entrypoint.sh': registryEntryPoint, '/bin/registry': registryProgram(version) },
  };
}

const tagged = (version: string, tags: string): Record<string, TagDefinition> =>
  Object.fromEntries([version, ...tags.split(' ')].map((tag) => [tag, release(version)]));

export const registryImage = defineImage({
  repository: 'registry',
  layers: 5,
  entrypoint: ['/entrypoint.sh'],
  ports: [5000],
  volumes: ['/var/lib/registry'],
  userLand: 'alpine',
  startMs: 30,
  memoryBytes: 9 * MB,
  tags: {
    ...tagged('2.7.1', '2.7'),
    ...tagged('2.8.3', '2 2.8'),
    ...tagged('3.0.0', '3 3.0 latest'),
  },
  laterTags: () => tagged('3.1.1', '3 3.1 latest'),
});
