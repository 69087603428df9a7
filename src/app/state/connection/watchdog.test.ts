import { expect, it } from 'vitest';
import { Watchdog } from './watchdog.ts';

it('cancelling a repeated opening returns to the session from before its first attempt', async () => {
  let open;
  const call = async (method, [request]) => {
    if (method === 'export') return open;
    if (request.session === 'refused') return { error: 'damaged' };
    open = request.session;
    return open === 'slow' ? new Promise(() => undefined) : undefined;
  };
  const watchdog = new Watchdog(() => ({ call, terminate: () => undefined }));
  await watchdog.call('open', [{ session: 'own' }]);
  void watchdog.call('open', [{ session: 'slow' }]);
  await watchdog.call('open', [{ session: 'refused' }]);
  const repeated = watchdog.call('open', [{ session: 'slow' }]);
  await watchdog.call('export', []);
  watchdog.cancelOpening();
  expect(await repeated).toMatchObject({ error: 'cancelled' });
  expect(open).toBe('own');
});
