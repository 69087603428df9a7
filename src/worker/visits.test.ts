import { expect, test } from 'vitest';
import { DirectorHarness } from './testing.ts';

test('a browser visit can be rewound, undone and saved like any other input', async () => {
  const harness = new DirectorHarness();
  const { director } = harness;
  await director.open({});
  await director.setPace(10);
  const shown = async (): Promise<string | undefined> =>
    (await harness.snapshot()).browser?.page?.url;
  const visit = async (url: string): Promise<number> => {
    await director.act({ type: 'visit', url });
    await harness.playTo(harness.now + 2_000);
    return harness.now;
  };
  const first = await visit('192.168.56.11:30080');
  expect(await shown()).toBe('192.168.56.11:30080');
  await visit('192.168.56.12:30080');
  expect(await shown()).toBe('192.168.56.12:30080');
  const session = await director.export();

  await director.seek(first);
  expect(await shown()).toBe('192.168.56.11:30080');
  await director.seek(session.until);
  expect(await director.undo()).toMatchObject({ what: '192.168.56.12:30080' });
  expect(await shown()).toBe('192.168.56.11:30080');

  const other = new DirectorHarness();
  expect(await other.director.open({ session })).toBeUndefined();
  await other.pass(16);
  const { browser } = await other.snapshot();
  expect(browser?.page).toMatchObject({
    url: '192.168.56.12:30080',
    problem: 'ERR_CONNECTION_REFUSED',
  });
  expect(await other.director.diagnoseAddress('192.168.56.12:30080')).toMatchObject({
    diagnosis: { cause: { is: 'machinePortClosed' } },
  });
}, 60_000);
