import { expect, test } from 'vitest';
import { describeNotSimulated } from '../../../lib/settings.ts';
import { printToml } from '../../../lib/toml/print.ts';
import { defaultConfig } from './defaults.ts';
import { preparedConfig, readContainerdConfig } from './read-config.ts';
import { containerdRelease, earlierContainerd } from './releases.ts';
import { proxyFor } from './resolver.ts';
import { containerdSettings, earlierContainerdSettings } from './settings.ts';

function read(text: string, release: string) {
  const files: Readonly<Record<string, string>> = {
    '/etc/containerd/config.toml': text,
    '/etc/containerd/conf.d/a.toml': `[plugins."io.containerd.grpc.v1.cri"]\nsandbox_image = "imported"`,
  };
  return readContainerdConfig({ read: (path) => files[path], list: () => ['a.toml'] }, release);
}

function load(text: string, release: string) {
  const config = read(text, release);
  if (typeof config === 'string') throw new Error(config);
  return config;
}

const releases = [
  [containerdRelease, 2, containerdSettings],
  [earlierContainerd, 1, earlierContainerdSettings],
] as const;

test.each(releases)(
  'the default configuration of %s gives no note',
  (release, library, settings) => {
    const text = printToml(defaultConfig(release), library)
      .replace('SystemdCgroup = false', 'SystemdCgroup = true')
      .replace(/registry.k8s.io\/pause:[\d.]+/, 'other');
    const config = load(text, release);
    expect(config).toMatchObject({
      hasCri: true,
      hasSystemdCgroup: true,
      sandboxImage: 'other',
      warnings: [],
    });
    expect(describeNotSimulated(settings, config.given)).toEqual([]);
  },
);

test.each(releases)(
  '%s reads the prepared file the same with and without the parser',
  (release) => {
    const { dump, given, ...parsed } = load(`${preparedConfig}\n`, release);
    const short = load(preparedConfig, release);
    expect({ ...short, dump, given }).toEqual({ ...parsed, dump, given });
    expect(short.dump()).toEqual(dump());
  },
);

const cri = '[plugins."io.containerd.grpc.v1.cri"]';

test.each([
  [containerdRelease, `version = 2\n${cri}\nsandbox_image = "x"`, 'x'],
  [containerdRelease, `version = 3\n${cri}\nsandbox_image = "x"`, 'registry.k8s.io/pause:3.10'],
  [containerdRelease, 'version = 2\nimports = ["conf.d/*.toml"]', 'imported'],
  [earlierContainerd, `${cri}\nsandbox_image = "x"`, 'registry.k8s.io/pause:3.8'],
  [earlierContainerd, '[plugins.cri]\nsandbox_image = "x"', 'x'],
])('%s takes the sandbox image from where the version of %j has it', (release, text, image) => {
  expect(load(text, release).sandboxImage).toBe(image);
});

test.each([
  [`${cri}\n${cri}`, 'failed to load TOML: /etc/containerd/config.toml: (2, 2): duplicated tables'],
  [`version = 2\n${cri}\nenable_cdi = "true"`, "(3, 14): Can't convert true(string) to bool"],
  [
    'version = 3',
    'failed to load TOML from /etc/containerd/config.toml: unsupported config version `3`',
  ],
])('containerd 1.7 refuses %j', (text, error) => {
  expect(read(text, earlierContainerd)).toBe(error);
});

test.each([
  [{ HTTP_PROXY: 'p:1' }, 'quay.io', undefined],
  [{ https_proxy: 'http://ann:pw@p/' }, 'quay.io', 'p:80'],
  [{ HTTPS_PROXY: 'p:1' }, 'localhost:5000', undefined],
  [{ HTTPS_PROXY: 'p:1', NO_PROXY: 'a, k8s.io' }, 'registry.k8s.io', undefined],
  [{ HTTPS_PROXY: 'p:1', NO_PROXY: '.quay.io,ay.io' }, 'quay.io', 'p:1'],
  [{ HTTPS_PROXY: 'p:1', NO_PROXY: '10.0.0.0/8' }, '10.1.2.3:5000', undefined],
])('with %j, the proxy for %s is %s', (env, host, proxy) => {
  expect(proxyFor(env, { scheme: 'https', host })).toBe(proxy);
});
