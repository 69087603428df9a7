import { expect, it } from 'vitest';
import { webPage } from './web.ts';

it.each([
  'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
  'https://github.com/kubernetes-sigs/metrics-server/releases/download/v0.7.2/components.yaml',
])("serves metrics-server's manifest at %s", (url) =>
  expect(webPage(url)).toContain('v1beta1.metrics.k8s.io'),
);

it('serves nothing at a wrong URL', () =>
  expect(
    webPage('https://github.com/kubernetes-sigs/metrics-server/components.yaml'),
  ).toBeUndefined());

it("serves the files of the documentation's ConfigMap tutorial", () => {
  const names = ['as-volume', 'as-envvar', 'two-containers', 'and-sidecar-container'];
  for (const name of names) {
    const url = `https://k8s.io/examples/deployments/deployment-with-configmap-${name}.yaml`;
    expect(webPage(url)).toContain('kind: Deployment');
  }
});
