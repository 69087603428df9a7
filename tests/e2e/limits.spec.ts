/** The page survives a worker that stops answering, and keeps a Pod's links inside its frame. */
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from '@playwright/test';
import {
  advance,
  advanceUntil,
  consoleField,
  consoleText,
  holdClock,
  inClusterView,
  openHeld,
  reloadHeld,
  run,
  setSpeed,
  startCommand,
  storeText,
  waitUntilStored,
} from './page.ts';

/** Injected code that makes a worker loop forever when a shell expands the word `freeze`. */
const trap = `{
  const { replaceAll } = String.prototype;
  String.prototype.replaceAll = function (...given) {
    while (String(this) === 'freeze');
    return replaceAll.apply(this, given);
  };
}`;

test('Ctrl-C restarts a worker that does not answer, and a reload avoids the freeze', async ({
  page,
}) => {
  await page.route('**/*.worker*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${trap}${await response.text()}` });
  });
  await openHeld(page);
  await run(page, 'kubectl create configmap kept');
  await setSpeed(page, '1');
  const stalled = page.getByText('The simulation is not responding');
  await startCommand(page, 'echo freeze');
  await expect(stalled).toBeVisible();
  await expect.poll(() => consoleText(page)).toContain('$ echo freeze');

  await consoleField(page).press('Control+c');
  await expect(page.getByText('The cluster is back to just before')).toBeVisible();
  await expect.poll(() => consoleText(page)).toMatch(/kept created\n[^\n]*\$\s*$/);
  await consoleField(page).press('ArrowUp');
  await expect.poll(() => consoleText(page)).toContain('$ echo freeze');
  await consoleField(page).press('Control+u');

  // This line is stored before it freezes.
  await holdClock(page);
  await startCommand(page, 'until [ -e go ]; do sleep 1; done & sleep 10; echo freeze');
  await advance(page, 2_000);
  await waitUntilStored(page, 'echo freeze');
  await setSpeed(page, '10');
  await expect.poll(() => storeText(page)).not.toContain('echo freeze');
  await reloadHeld(page);
  await run(page, 'kubectl get configmap kept -o name');
  await expect.poll(() => consoleText(page)).toContain('\nconfigmap/kept\n');
  await expect(inClusterView(page, /^ConfigMap kept/)).toBeAttached();
});

test("no link in a Pod's HTML leaves the browser's frame", async ({ page }) => {
  let connections = 0;
  const listener = createServer((socket) => ((connections += 1), socket.destroy()));
  await new Promise<void>((listening) => listener.listen(0, '127.0.0.1', listening));
  const out = `http://127.0.0.1:${(listener.address() as AddressInfo).port}/`;
  const box = '<rect width="40" height="20"/>';
  const svg = (inside: string) => `<svg class="try" width="40" height="20">${inside}</svg>`;
  const html = [
    `<base href="${out}"><meta http-equiv="refresh" content="0;url=${out}">`,
    `<img name="querySelectorAll"><iframe srcdoc="<a href=${out}>x</a>"></iframe>`,
    svg(`<a xlink:href="${out}">${box}</a>`),
    svg(`<a><set attributeName="href" to="${out}"/>${box}</a>`),
    svg(`<a><animate attributeName="xlink:href" values="${out}" dur="99s"/>${box}</a>`),
    svg(`<defs><a id="a" xlink:href="${out}">${box}</a></defs><use xlink:href="#a"/>`),
    `<p class="try"><template shadowrootmode="open"><a href="${out}" style="display:block">x</a></template>x</p>`,
    `<img class="try" usemap="#m" alt="x" width="40" height="20"><map name="m"><area shape="default" href="${out}"></map>`,
    `<a class="try" href="#top" ping="${out}">x</a>`,
    `<form action="${out}"><input name="remove"><button class="try" formaction="${out}">x</button></form>`,
    // This is a style's text when it is first parsed, and a link when it is parsed again.
    `<form><math><mtext></form><form><mglyph><style></math><a class="try" href="${out}">x</a>`,
  ].join('');
  try {
    await openHeld(page);
    await run(
      page,
      'kubectl run web --image=nginx --port=80; kubectl wait --for=condition=Ready pod/web --timeout=5m',
    );
    await run(
      page,
      `echo '${html}' | kubectl exec -i web -- tee /usr/share/nginx/html/index.html >/dev/null`,
    );
    await run(page, 'kubectl port-forward pod/web 8080:80 >/dev/null & sleep 1');
    await page.getByRole('tab', { name: 'Browser' }).click();
    const targets = page.frameLocator('iframe').locator('.try');
    for (let index = 0; index < 9; index++) {
      const url = `http://localhost:8080/?${index}`;
      await page.evaluate(`kubarium.world.act({ type: 'visit', url: '${url}' })`);
      // The previous visit had the same targets.
      const shownUrl = () => page.evaluate('kubarium.world.browser?.page?.url');
      await advanceUntil(page, async () => (await shownUrl()) === url);
      await expect(targets).toHaveCount(9);
      await targets.nth(index).click({ force: true });
      // Nothing must happen, so there is no condition to wait for.
      await page.waitForTimeout(200);
      expect(
        page
          .frames()
          .map((frame) => frame.url())
          .filter((url) => url !== 'about:srcdoc'),
      ).toEqual([page.url()]);
    }
    expect(connections).toBe(0);
  } finally {
    listener.close();
  }
});
