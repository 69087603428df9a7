import { expect, test } from 'vitest';
import { packText } from '../../src/app/session/share.ts';
import {
  buttonText,
  figureFragment,
  iframeCode,
  parseFigure,
} from '../../src/app/teaching/figure/link.ts';
import { fnv1a } from '../../src/kernel/fnv.ts';
import { recordedFigure, recordedFragment } from './recorded.ts';

const button = { label: 'Go', action: 'true' };

test('the recorded link has its view and its buttons, and can be packed again', () => {
  expect(recordedFigure).toMatchObject({
    view: 'nodes',
    pace: 1,
    buttons: [
      { label: 'Delete a Pod of web', action: 'kubectl delete pod {pod:web} --wait=false' },
      { label: 'Scale web up', action: 'kubectl scale deployment/web --replicas={replicas+1:web}' },
      { label: 'Power off worker-1', action: 'power-off worker-1' },
    ],
  });
  expect(parseFigure(figureFragment(recordedFigure) ?? '')).toEqual(recordedFigure);
});

test('a figure of the former diagram of probes shows lanes', () => {
  const subject = 'Deployment default/web';
  const fragment = figureFragment({ ...recordedFigure, view: { kind: 'probes', subject } }) ?? '';
  expect(parseFigure(fragment)).toMatchObject({
    view: { kind: 'close-up', subject, option: 'lanes' },
  });
});

test('a link that is cut anywhere is damaged', () => {
  for (let length = 0; length < recordedFragment.length; length += length < 20 ? 1 : 17)
    expect(parseFigure(recordedFragment.slice(0, length))).toBe('damaged');
});

test.each([
  [{ version: 2 }, 'newer'],
  [{ session: { format: 'kubarium-session', version: 2 } }, 'newer'],
  [{ buttons: [button, button, button, button] }, 'tooManyButtons'],
  [
    { view: { kind: 'close-up', subject: '', step: { form: 'pod', of: 'pods', fields: [] } } },
    'damaged',
  ],
  [{ version: undefined }, 'damaged'],
  [{ session: null }, 'damaged'],
  [{ view: 'console' }, 'damaged'],
  [{ view: { kind: 'probes' } }, 'damaged'],
  [{ pace: 0 }, 'damaged'],
  [{ expanded: 3 }, 'damaged'],
  [{ buttons: [{ label: 'Go' }] }, 'damaged'],
  [{ buttons: [{ label: 'Go', action: 'one\ntwo' }] }, 'damaged'],
])('a figure with %j is refused as %s', (change, problem) => {
  const json = JSON.stringify({ version: 1, ...recordedFigure, ...change });
  expect(parseFigure(`#figure=${packText(json)}`)).toBe(problem);
});

test('a later packing is not called damaged', () => {
  expect(parseFigure(recordedFragment.replace('=1', '=2'))).toBe('newer');
});

test('a figure that is too long gets no link', () => {
  const action = Array.from({ length: 10_000 }, (_, i) => fnv1a(`${i} files`)).join();
  expect(figureFragment({ ...recordedFigure, buttons: [{ label: '', action }] })).toBeUndefined();
});

test.each([
  [' ', 'true'],
  ['a'.repeat(40), 'a'.repeat(40)],
  ['🐳'.repeat(41), `${'🐳'.repeat(39)}…`],
])('the label "%s" is shown as "%s"', (label, text) => {
  expect(buttonText({ ...button, label })).toBe(text);
});

test('the HTML code escapes its attributes', () => {
  expect(iframeCode('/?figure&lang=en', '"A"')).toMatch(
    /title="&quot;A&quot;".*src="\/\?figure&amp;lang=en"/,
  );
});
