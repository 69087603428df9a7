import { expect, test } from 'vitest';
import { pictureRooms } from '../../../lib/picture/rooms.ts';
import { layoutFor, PANES } from './pane-areas.ts';
import {
  browserWidthIn,
  CONSOLE_CELL,
  CONSOLE_FRAME,
  EXPLANATION_HEIGHT,
  PICTURE_BAR_HEIGHT,
} from './pane-sizes.ts';

const range = (from, to, step) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, index) => from + index * step);
const windows = range(1024, 1920, 8).flatMap((width) =>
  range(600, 950, 10).map((height) => ({ width, height })),
);
const lesson = { hasPanel: true, hasEditor: false, hasInspector: false, hasTask: true };
const laptop = { width: 1366, height: 650 };

/** Returns the first window whose layout breaks a rule. */
const firstBreaking = (wishes, rule) =>
  windows.find((window) => !rule(layoutFor(window, { ...lesson, ...wishes }), window));

const rowsOf = (sizes) => (sizes.console.size - CONSOLE_FRAME.height) / CONSOLE_CELL.height;
const columnsOf = (sizes) =>
  (sizes.main.width + sizes.editor.size - CONSOLE_FRAME.width) / CONSOLE_CELL.width;

test.each([false, true])(
  'every window has a usable console and main pane (editor: %s)',
  (hasEditor) => {
    const breaking = (rule) => firstBreaking({ hasEditor }, rule);
    expect(
      breaking(({ sizes }, { height }) => rowsOf(sizes) >= (height < 650 ? 11 : 12)),
    ).toBeUndefined();
    expect(
      breaking(({ sizes }, { width }) => columnsOf(sizes) >= (width < 1200 ? 80 : 100)),
    ).toBeUndefined();
    expect(
      breaking(
        ({ sizes: { main } }) => main.height >= 300 && main.width >= (hasEditor ? 410 : 730),
      ),
    ).toBeUndefined();
    expect(
      breaking(({ areas }) => areas.main === 'main' && (areas.editor === 'editor') === hasEditor),
    ).toBeUndefined();
  },
);

test('the chart and the console trade room, and the main pane stays as it is', () => {
  const isUsable = ({ sizes }, window) => {
    const large = layoutFor(window, { ...lesson, chart: 'large' }).sizes;
    const rows = rowsOf(sizes) - sizes.chart / CONSOLE_CELL.height;
    return (
      sizes.chart >= 112 &&
      Math.round(rows) >= 8 &&
      large.chart > 160 &&
      large.main.height === sizes.main.height
    );
  };
  expect(firstBreaking({ chart: 'shared' }, isUsable)).toBeUndefined();
});

test.each([
  ['full', {}],
  ['full', { chart: 'large' }],
  ['full', { chart: 'shared' }],
  ['full', { content: 'explained-picture', hasTask: false }],
  ['shared', { hasEditor: true, hasLongFile: true, chart: 'shared' }],
  ['shared', { hasEditor: true, isEditingCode: true }],
  ['shared', { hasInspector: true }],
  ['shared', { needsBrowser: true }],
  ['shared', { needsBrowser: true, hasEditor: true }],
])('a close-up gets the %s room on a laptop or more: %j', (name, wishes) => {
  const hasRoom = ({ sizes: { main } }, { width, height }) => {
    if (width < laptop.width || height < laptop.height) return true;
    const browser = wishes.needsBrowser ? browserWidthIn(main.width) || Infinity : 0;
    const below = PICTURE_BAR_HEIGHT + (wishes.content ? EXPLANATION_HEIGHT : 0);
    return (
      main.width - browser >= pictureRooms[name].width &&
      main.height - below >= pictureRooms[name].height
    );
  };
  const all = { ...lesson, content: 'picture', ...wishes };
  expect(hasRoom(layoutFor(laptop, all), laptop)).toBe(true);
  expect(firstBreaking(all, hasRoom)).toBeUndefined();
});

test.each([
  { content: 'picture' },
  { content: 'explained-picture' },
  { content: 'picture', hasChartDetails: true },
  { hasDiagram: true },
])('the console keeps eight rows beside a picture and any chart: %j', (wishes) => {
  const hasRows = ({ sizes }) => rowsOf(sizes) - sizes.chart / CONSOLE_CELL.height > 7.99;
  for (const chart of [undefined, 'folded', 'shared', 'large'])
    expect(firstBreaking({ ...wishes, chart }, hasRows)).toBeUndefined();
});

test('a chart without room for its bars is only a headline, until its details are opened', () => {
  const isCramped = (wishes) =>
    layoutFor(laptop, { ...lesson, chart: 'shared', ...wishes }).isChartCramped;
  expect(isCramped({ content: 'picture' })).toBe(false);
  expect(isCramped({ content: 'explained-picture' })).toBe(true);
  expect(isCramped({ content: 'explained-picture', hasChartDetails: true })).toBe(false);
});

test('a close-up leaves a wide panel and 11 rows, and the user’s sizes come first', () => {
  const { sizes } = layoutFor(laptop, { ...lesson, content: 'picture' });
  expect([sizes.panel.size, rowsOf(sizes)]).toEqual([400, 11]);
  const shares = { panel: 0.5, console: 0.6 };
  const chosen = layoutFor(laptop, { ...lesson, content: 'picture', shares }).sizes;
  expect([chosen.panel.size, chosen.console.size]).toEqual([683, 390]);
});

test('a step’s file gets the full height, and without a picture so does the console', () => {
  const editing = { ...lesson, hasEditor: true, hasLongFile: true, content: 'picture' };
  expect(layoutFor(laptop, editing).isEditorTall).toBe(true);
  expect(layoutFor(laptop, { ...editing, hasLongFile: false }).isEditorTall).toBe(false);
  expect(layoutFor({ width: 1024, height: 700 }, editing).isEditorTall).toBe(false);
  expect(layoutFor(laptop, { ...editing, content: 'none' }).areas).toEqual({
    panel: 'panel',
    editor: 'editor',
    main: 'console',
  });
});

test('a larger window has more rows', () => {
  const rows = [650, 730, 950].map((height) =>
    rowsOf(layoutFor({ width: 1536, height }, lesson).sizes),
  );
  expect(rows).toEqual([12, 14, 19]);
});

test('the inspector leaves the task, the main pane and the console in view', () => {
  const isWhole = ({ areas, sizes }) =>
    ['panel', 'main', 'console', 'inspector'].every((pane) => areas[pane] === pane) &&
    sizes.main.width >= 410;
  expect(firstBreaking({ hasEditor: true, hasInspector: true }, isWhole)).toBeUndefined();
});

test.each([0, 0.9, -3, 40, NaN, 'wide', null])('a stored share of %s hides no pane', (share) => {
  const shares = { panel: share, editor: share, console: share, inspector: share };
  const isUsable = ({ sizes: { main, panel, console } }) =>
    main.width >= 200 && main.height >= 120 && panel.size >= 240 && console.size >= 60;
  for (const hasInspector of [false, true])
    expect(firstBreaking({ hasEditor: true, hasInspector, shares }, isUsable)).toBeUndefined();
});

test.each(PANES)(
  'the maximised %s gets the main area, and a lesson keeps its task',
  (maximised) => {
    const wishes = {
      ...lesson,
      hasEditor: true,
      hasInspector: maximised === 'inspector',
      maximised,
    };
    expect(layoutFor(laptop, { ...wishes, hasTask: false }).areas).toEqual({ main: maximised });
    expect(Object.values(layoutFor(laptop, wishes).areas)).toContain('panel');
  },
);

test('closing a maximised pane restores the others', () => {
  expect(layoutFor(laptop, { ...lesson, maximised: 'editor' })).toEqual(layoutFor(laptop, lesson));
});

test.each([
  ['reading', { tab: 'panel' }, {}, ['main', 'panel']],
  ['typing', { tab: 'console', isOutputAbove: true }, {}, ['main', 'console']],
  ['a tapped command prints', { tab: 'panel', isOutputAbove: true }, {}, ['console', 'panel']],
  ['editing', { tab: 'panel' }, { hasEditor: true }, ['editor', 'panel']],
  ['the inspector was closed', { tab: 'inspector' }, {}, ['main', 'panel']],
  ['the panel is hidden', { tab: 'panel' }, { hasPanel: false }, ['main', 'console']],
])('a phone in landscape shows two panes: %s', (_, phone, wishes, [main, panel]) => {
  const { areas } = layoutFor({ width: 750, height: 390 }, { ...lesson, ...wishes, phone });
  expect(areas).toEqual({ main, panel });
});
