import { expect, it } from 'vitest';
import { placeCommands } from './placed-commands.ts';

it.each([
  [['ssh -t root@a "date; id" && ls'], 'machine a: date, machine a: id, laptop: ls'],
  [['ssh a', 'date', 'exit', 'exit', 'id'], 'machine a: date, laptop: id'],
  [["k exec web -c app -- sh -c 'date > a'"], 'pod web: date > a'],
  [['kubectl exec -it web -- sh', 'id'], 'pod web: id'],
  [['kubectl --context b get pods'], 'context b: kubectl get pods'],
  [['kubectl get pods --context="b"'], 'context b: kubectl get pods'],
  [['ssh', 'kubectl --context'], 'laptop: ssh, laptop: kubectl --context'],
])('%j runs as “%s”', (lines, expected) => {
  const placed = placeCommands(lines, { is: 'laptop', name: '' });
  const texts = placed.map(({ place, text }) => `${`${place.is} ${place.name}`.trim()}: ${text}`);
  expect(texts.join(', ')).toBe(expected);
});
