import { expect, it } from 'vitest';
import { descriptions } from '../../cli/descriptions.ts';
import { minors } from '../../lib/kubernetes/releases.ts';
import { definitionOf, hasDefinition } from '../schema.ts';
import { describeField } from './descriptions.ts';
import { definitionNames } from './history.ts';

const textOf = (name: string, key: string, release: string) =>
  describeField(descriptions(), definitionOf(name, release), key, release);

it.each(minors)('every field of %s has a description, unless upstream has none', (release) => {
  const missing = definitionNames()
    .filter((name) => !/JSONSchemaProps|ExternalDocumentation/.test(name))
    .flatMap((name) =>
      [...definitionOf(name, release).fields.keys()]
        .filter((key) => !textOf(name, key, release))
        .map((key) => `${name} ${key}`),
    );
  expect(missing).toEqual([
    'certificates.v1.CertificateSigningRequest metadata',
    'networking.v1.IngressRule http',
  ]);
});

it('describes no field that the schema lacks', () => {
  const stray = Object.entries(descriptions())
    .filter(([name]) => hasDefinition(name))
    .flatMap(([name, texts]) =>
      Object.keys(texts).filter(
        (key) => !/^(@|$)/.test(key) && !definitionOf(name).fields.has(key.replace(/@.*/, '')),
      ),
    );
  expect(stray).toEqual([]);
});

it('ends an enumeration with its values', () => {
  expect(textOf('core.v1.PodSpec', 'restartPolicy', '1.33')).toMatch(
    /\n\nPossible enum values:\n - `"Always"`\n - `"Never"`\n - `"OnFailure"`$/,
  );
});

it.each([
  ['core.v1.Container', 'restartPolicy', 'overrides', '1.33', '1.34'],
  ['core.v1.ServiceSpec', 'trafficDistribution', 'PreferSameNode', '1.34', '1.35'],
  ['core.v1.Toleration', 'operator', '`"Gt"`', '1.34', '1.35'],
])('%s %s names %s after %s', (...[name, key, word, before, since]) => {
  expect(textOf(name, key, before)).not.toContain(word);
  expect(textOf(name, key, since)).toContain(word);
});

it("keeps a field's own text where the client describes only its type", () => {
  expect(textOf('core.v1.ServicePort', 'targetPort', '1.37')).toContain('65535');
});
