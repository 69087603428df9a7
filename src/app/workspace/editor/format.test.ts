import { expect, it } from 'vitest';
import { mayBePatch, otherFormatOf, yamlFormatOf } from './format.ts';

it.each([
  ['web.yaml', '', 'manifest'],
  ['web.yaml', 'apiVersion: apps/v1\nkind: Deployment', 'manifest'],
  ['web.yaml', 'apiVersion: v1\nkind: ConfigMap', 'manifest'],
  ['web.yaml', 'apiVersion: networking.k8s.io/v1 # see example.com/docs', 'manifest'],
  ['both.yaml', 'apiVersion: example.com/v1\n---\napiVersion: v1', 'manifest'],
  ['blog.yaml', 'apiVersion: example.com/v1\nkind: Site', 'yaml'],
  ['route.yaml', 'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute', 'yaml'],
  ['bind.yaml', 'apiVersion: v1\nkind: Binding', 'yaml'],
  ['team.yaml', 'apiVersion: v1\nkind: Config\n', 'yaml'],
  ['production/kustomization.yaml', '', 'yaml'],
  ['shop/Chart.yaml', 'apiVersion: v2', 'yaml'],
  ['shop/values-prod.yaml', 'replicas: 2', 'yaml'],
  ['values.yaml', 'apiVersion: v1\nkind: ConfigMap', 'manifest'],
  ['shop/templates/web.yaml', 'name: {{ .Release.Name }}', 'plaintext'],
])('%s with %j is checked as %s', (path, text, format) => {
  expect(yamlFormatOf(path, text)).toBe(format);
});

it("takes a file for a patch by its name or a kustomization's folder", () => {
  const paths = ['dev/kustomization.yaml', 'dev/debug.yaml', 'patch.yaml', 'dispatch.yaml'];
  expect(paths.slice(1).map((path) => mayBePatch(path, paths))).toEqual([true, true, false]);
});

it.each([
  ['app.js', 'javascript'],
  ['web/Main.MJS', 'javascript'],
  ['app.js.txt', 'plaintext'],
])('%s is shown as %s', (path, format) => {
  expect(otherFormatOf(path)).toBe(format);
});
