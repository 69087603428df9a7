/** Sessions whose work is not in their record: it came later, or is in a container or a folder. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseSession } from '../../src/session/session-file.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { printedOutcomeOf } from './printed-outcome.ts';

test.each([
  [
    '63f09cf5/open-ssh',
    'kubectl get deploy/web ns/team -o name',
    'deployment.apps/web\nnamespace/team\n',
  ],
  [
    '63f09cf5/built-in-files',
    'kubectl exec deploy/redis-leader -- redis-cli get a; kubectl get hpa -o name',
    '1\n',
  ],
  [
    'b20d641b/helm-create',
    'helm template blog ./blog --set httpRoute.enabled=true | diff - rendered.yaml; jq -c . replicas.json; kubectl get ing -o name',
    '{"blog":2,"nginx-deployment":2}\ningress.networking.k8s.io/blog\n',
  ],
])('%s keeps its work, also after this release has saved it', async (name, script, output) => {
  const session = JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8'));
  const { director } = new DirectorHarness();
  await director.open({ session });
  expect(await director.differences()).toEqual([]);
  const saved = parseSession(JSON.stringify(await director.export()));
  expect(printedOutcomeOf(saved, script).lines.join('\n')).toBe(output);
});
