/** Measures the memory of Chromium's pages and their workers, through the DevTools protocol. */
import type { Browser, CDPSession } from 'playwright';

interface HeapUsage {
  readonly usedSize: number;
  readonly embedderHeapUsedSize?: number;
  readonly backingStorageSize?: number;
}

/** Returns the bytes of objects, DOM nodes and array buffers that are left after garbage collection. */
export async function liveBytes(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets');
  let bytes = 0;
  for (const { type, targetId } of targetInfos) {
    if (type !== 'page' && type !== 'worker') continue;
    const { sessionId } = await session.send('Target.attachToTarget', { targetId });
    await callTarget(session, sessionId, 'HeapProfiler.collectGarbage');
    const usage = (await callTarget(session, sessionId, 'Runtime.getHeapUsage')) as HeapUsage;
    bytes += usage.usedSize + (usage.embedderHeapUsedSize ?? 0) + (usage.backingStorageSize ?? 0);
  }
  await session.detach();
  return bytes;
}

/** Calls a target through the browser's session, because Playwright opens none for a worker. */
function callTarget(session: CDPSession, sessionId: string, method: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const receive = ({ message }: { message: string }): void => {
      const { id, result } = JSON.parse(message) as { id?: number; result?: unknown };
      if (id === undefined) return;
      session.off('Target.receivedMessageFromTarget', receive);
      if (result === undefined) reject(new Error(`${method} failed: ${message}`));
      else resolve(result);
    };
    session.on('Target.receivedMessageFromTarget', receive);
    const message = JSON.stringify({ id: 1, method });
    session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
  });
}
