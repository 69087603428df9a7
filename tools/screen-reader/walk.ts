/** The keys for the first three lessons, and what must be heard. Playwright only observes the page. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromium } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import { Orca } from './orca.ts';

const built = process.argv[2] ?? 'dist';
const server = createServer(({ url = '/' }, out) => void sendFile(built, url, out));
await once(server.listen(0, '127.0.0.1'), 'listening');
const windowManager = spawn('openbox', { stdio: 'ignore' });
const orca = new Orca();
process.on('exit', () => {
  orca.stop();
  windowManager.kill();
});
if (!(await orca.says(/Screen reader on/, 60_000))) throw new Error('Orca did not start');
const browser = await chromium.launch({
  // The tests prefer Chromium's headless shell, which has no window.
  executablePath: execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim(),
  headless: false,
  args: [...CHROMIUM_ARGUMENTS, '--force-renderer-accessibility', '--start-maximized'],
});
const page = await browser.newPage({
  viewport: null,
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});
page.setDefaultTimeout(40_000);

const results: boolean[] = [];

/** Waits for an element, and checks that each pattern was spoken since the last keys. */
async function hear(selector: string, ...patterns: RegExp[]): Promise<void> {
  await page.locator(selector).first().waitFor({ state: 'attached' });
  const heard = await Promise.all(patterns.map((each) => orca.says(each, 10_000)));
  await orca.waitForSilence(900);
  for (const pattern of patterns.filter((_, at) => !heard[at])) console.log(`SILENT ${pattern}`);
  results.push(...heard);
}

async function pressUntil(key: string, selector: string): Promise<void> {
  for (let presses = 0; (await page.locator(selector).count()) === 0; presses += 1) {
    if (presses === 25) throw new Error(`${key} does not reach ${selector}`);
    await orca.press(key);
  }
}

const goTo = (pane: string): Promise<void> => pressUntil('F6', `[data-pane=${pane}] :focus`);
const panelWith = (text: string): string => `.reader:has-text("${text}")`;
const consoleWith = (text: string): string => `.xterm-rows:has-text("${text}")`;

async function tabTo(selector: string): Promise<void> {
  const isAhead = await page
    .locator(`:focus, ${selector}`)
    .first()
    .and(page.locator(':focus'))
    .count();
  await pressUntil(isAhead ? 'Tab' : 'shift+Tab', `${selector}:focus`);
}

async function choose(text: string): Promise<void> {
  await goTo('panel');
  await tabTo(`.reader button:has-text("${text}")`);
  await orca.press('Return');
}

async function run(command: string): Promise<void> {
  await goTo('console');
  await orca.waitForFocusMode();
  await orca.type(command);
  await orca.press('Return');
}

async function next(text: string, ...patterns: RegExp[]): Promise<void> {
  await pressUntil('F9', '.reader .foot:not(:has(.unread))');
  await orca.press('F9');
  await hear(panelWith(text), new RegExp(text), ...patterns);
}

async function goToLine(line: number): Promise<void> {
  await goTo('editor');
  await pressUntil('Tab', '.monaco-editor :focus');
  await orca.waitForFocusMode();
  await orca.press('ctrl+Home', ...Array<string>(line - 2).fill('Down'));
  await orca.press('Down');
}

async function apply(): Promise<void> {
  await orca.press('F6');
  await orca.press('shift+F6');
  await tabTo('.apply');
  await orca.press('Return');
}

async function playFirstLesson(): Promise<void> {
  await hear('.said[data-open=true]', /Learn Kubernetes by using it/);
  await choose('Begin');
  await hear('.goals', /A busy website/, /You have listed the nodes/);
  await goTo('panel');
  await orca.press('Down');
  await hear('body', /busy website|joins them/);
  await run('kubctl get nodes');
  await hear('.help-message', /command not found/, /kubectl get nodes/);
  await orca.press('Up');
  await hear('body', /kubctl get nodes/);
  await orca.press('ctrl+u');
  await run('kubectl get nodes');
  await hear('.outcome', /worker-2.*Ready/, /You have listed the nodes/, /Step complete/, /F9/);
  await next('is a packaged program', /Where will nginx run/);
  await choose('On your laptop');
  await run('kubectl run web --image=nginx');
  await hear('.goals .met', /web created/, /The Pod web/);
  await run('kubectl get pods');
  await hear('.outcome', /Running/, /On your laptop/, /Step complete/);
  await next('Your web server is running');
  await choose(':30080');
  await hear('.outcome', /Welcome to nginx/, /Your website is online/);
  await next('Programs crash', /What happens to your website/);
  await choose('It comes back');
  await choose('Kill');
  await hear('.goals .met', /nginx has crashed/);
  await choose(':30080');
  // Until kube-proxy knows that the Pod is ready again, the node refuses the connection.
  await hear('.outcome, .help-message', /You fixed nothing|too early/);
  if ((await page.locator('.outcome').count()) === 0) await choose(':30080');
  await hear('.outcome', /You fixed nothing/);
  await next('tell the new terms apart', /a second time/);
  await choose('Two images');
  await hear('.verdict p', /both Pods use the same one/);
  await choose('One image');
  await hear('.verdict .good', /any number of containers/);
  await next('Step complete');
  await next('Our website needs Redis');
  await choose('stuck');
  await orca.press('Return');
  await hear('.help-message, .hints p', /needs the name|in the same way/);
  await run('kubectl run cache --image=redis');
  await hear('.outcome', /cache created/, /Step complete/);
  await next('Lesson finished', /What you learned/);
}

async function playSecondLesson(): Promise<void> {
  await goTo('console');
  await choose('Next lesson');
  await hear('.monaco-editor', /is a file that describes/);
  await goToLine(2);
  await hear('body', /kind colon Deployment/);
  await apply();
  await hear('.outcome', /web created/, /Step complete/);
  await next('Manifests are written in');
  await choose('It would be outside');
  await hear('.verdict .good', /would stand beside/);
  await next('Step complete');
  await next('describes one Pod');
  await choose('two containers each');
  await hear('.verdict .good', /every Pod gets/);
  await next('Step complete');
  await next('More visitors are coming');
  await goToLine(6);
  await hear('body', /replicas colon 2/);
  await orca.press('End', 'BackSpace', '3');
  await run('kubectl apply -f web.yaml');
  await hear('.outcome', /web configured/, /declarative/);
  await next('without touching the file', /How many Pods/);
  await choose('Three');
  await run('kubectl scale deployment web --replicas=5');
  await hear('.goals .met', /web scaled/, /You have scaled/);
  await run('kubectl apply -f web.yaml');
  await hear('.outcome', /web configured/, /set it back/);
  await next('it has two mistakes');
  await run('kubectl apply -f shop.yaml');
  await hear(consoleWith('line 16'), /line 16/);
  await run('kubectl explain deployment.spec');
  await hear('.goals .met', /FIELDS/);
  await goToLine(17);
  await orca.press('space');
  await goToLine(6);
  await orca.press('End', 'Left', 'Left', 'Left', 's');
  await run('kubectl apply -f shop.yaml');
  await hear('.outcome', /shop created/, /must pass two checks/);
  await next('finish the manifest');
  await run("sed 's/web/blog/; s/nginx:.*/httpd:2.4/; s/s: 3/s: 2/' web.yaml > blog.yaml");
  await run('kubectl apply -f blog.yaml');
  await hear('.outcome', /blog created/, /Two blog Pods/);
  await next('Lesson finished', /What you learned/);
}

async function playThirdLesson(): Promise<void> {
  await goTo('console');
  await choose('Next lesson');
  await hear('.goals', /Two applications run here/);
  await run('kubectl get pods --show-labels');
  await hear('.outcome', /Step complete/);
  await next('puts the label on');
  await choose('matchLabels');
  await hear('.verdict .good', /marks the Pods/);
  await next('Step complete');
  await next('Visitors cannot reach');
  await choose('All four');
  await run('kubectl apply -f service.yaml');
  await hear('.outcome', /web created/);
  await next('picks one program');
  await choose('worker-1:30080');
  await hear('.outcome', /Welcome to nginx/, /The browser connected/);
  await next('the Service sends visitors');
  await choose('An error');
  await run("sed -i 's/tPort: 80/tPort: 8080/' service.yaml; kubectl apply -f service.yaml");
  await hear('.goals .met', /web configured/);
  await choose('worker-1:30080');
  await hear('.outcome', /refused the connection/);
  await next('put our blog online');
  await run("sed 's/web/blog/; s/30080/30081/' service.yaml > blog-service.yaml");
  await run('kubectl apply -f blog-service.yaml');
  await hear('.goals .met:has-text("30081")', /blog created/);
  await goTo('panel');
  await tabTo('.pane-tabs [aria-selected=true]');
  await pressUntil('Right', '#tab-browser:focus');
  await page.locator('.browser input').waitFor();
  await pressUntil('F6', '#pane-main :focus');
  await tabTo('.browser input');
  await orca.waitForFocusMode();
  await orca.press('ctrl+a');
  await orca.type('worker-1:30081');
  await orca.press('Return');
  await hear('.outcome', /with its start page/);
  await next('Lesson finished', /What you learned/);
}

try {
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  // The focus would stay in the address bar.
  await page.bringToFront();
  await playFirstLesson();
  await playSecondLesson();
  await playThirdLesson();
} finally {
  const silent = results.filter((isHeard) => !isHeard).length;
  const words = orca.utterances.join(' ').split(' ').length;
  console.log(`${silent} of ${results.length} expected texts were silent`);
  console.log(`${orca.utterances.length} utterances, ${words} words`);
  await browser.close();
}
process.exit(results.includes(false) ? 1 : 0);
