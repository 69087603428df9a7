import { expect, test } from 'vitest';
import { markerWidth, placeMarkers } from './action-markers.ts';
import {
  fragmentOfLesson,
  invalidIncidentId,
  lessonOfFragment,
  parsePastedIncident,
} from '../../route/incident-address.ts';

test.each([
  ['#incident=42', '42'],
  ['#Incident=Monday.2', 'monday.2'],
  ['#incident=monday.1', 'monday'],
  ['#incident=monday.2).', 'monday.2'],
  ['#incident=%22class%207b%22%20', 'class-7b'],
  ['#incident=42&utm_source=chat', '42'],
  ['#incident%3D42%E2%80%8B/', '42'],
  ['#incident=周一。３。', '%E5%91%A8%E4%B8%80.3'],
])('%s opens the incident %s', (fragment, code) => {
  expect(fragmentOfLesson(lessonOfFragment(fragment))).toBe(`#incident=${code}`);
});

test.each(['', 's', '=', '=42.9', '=a%zz', '=<b>x</b>', `=${'a'.repeat(25)}`])(
  '#incident%s is invalid',
  (rest) => {
    expect(lessonOfFragment(`#incident${rest}`)).toBe(invalidIncidentId);
  },
);

test.each([
  ['monday', 3],
  ['monday.2', 2],
  ['https://example.org/?class#incident=monday', 1],
])('with level 3 chosen, %s has level %i', (typed, level) => {
  expect(parsePastedIncident(typed, 3)).toMatchObject({ seed: 'monday', level });
});

test.each([320, 640])('the markers of 60 commands fit into %i pixels without overlap', (width) => {
  const points = Array.from({ length: 60 }, (_, i) => ({
    number: i + 1,
    x: width * (i / 59) ** 2,
  }));
  const markers = placeMarkers(points, width);
  expect(markers.flatMap(({ numbers }) => numbers)).toEqual(points.map(({ number }) => number));
  const edges = [
    0,
    ...markers.flatMap(({ x }) => [x - markerWidth / 2, x + markerWidth / 2]),
    width,
  ];
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
});
