/** The query of an image's card, and the input that saves it. */
import { expect, test } from 'vitest';
import type { ImageDraft } from '../../src/worker/protocol.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { isInput } from '../../src/world/inputs/input.ts';
import { assumptionsCommand } from '../../src/world/inputs/set-assumptions.ts';

async function openSession() {
  const harness = new DirectorHarness();
  const { director } = harness;
  await director.open({ world: 'three-nodes' });
  await director.setPace(10);
  const wait = async (ms = 1_000): Promise<void> => {
    await harness.pass(16);
    await harness.playTo(harness.now + ms);
  };
  const run = async (text: string, ms?: number): Promise<void> => {
    await director.act({ type: 'line', terminal: 'console', text });
    await wait(ms);
  };
  const card = async (image: string, draft: Partial<ImageDraft> = {}) =>
    (await director.imageCard(image, { fields: {}, calls: {}, ...draft }))!;
  const save = async (image: string, draft: Partial<ImageDraft>) => {
    const { input } = await card(image, draft);
    expect(isInput(input)).toBe(true);
    await director.act(input);
    await wait();
    return card(image);
  };
  return { director, wait, run, card, save };
}

const shop = 'jane/shop:1';

test('the card joins the calls of two workloads, and saves while the terminal is inside ssh', async () => {
  const { director, run, card, save, wait } = await openSession();
  await run(
    [
      'standin --all-tags jane/shop',
      'k create ns tools',
      'k create service clusterip cart --tcp=80',
      'k create service clusterip jaeger --tcp=4317 -n tools',
      `k run a --image=${shop} --env=CART_URL=http://cart --command -- sh -c 'migrate && server'`,
      `k run b --image=${shop} --env=TRACES_ADDR=jaeger.tools:4317`,
      `k create deploy idle --image=${shop} --replicas=0`,
      'ssh worker-1',
    ].join('; '),
    12_000,
  );
  const first = await card(shop);
  expect(first).toMatchObject({ kind: 'stand-in', skipped: ['migrate'] });
  expect(first.calls).toMatchObject([
    {
      key: 'cart',
      guess: 'required',
      value: '',
      places: [{ name: 'CART_URL', workload: 'Pod a' }],
    },
    { key: 'jaeger.tools', guess: 'optional', places: [{ workload: 'Pod b' }], hasService: true },
  ]);
  expect(first.workloads.map(({ name, runningPods }) => [name, runningPods])).toEqual([
    ['Deployment idle', 0],
    ['Pod a', 1],
    ['Pod b', 1],
  ]);
  const idle = await director.inspect({ type: 'object', uid: first.workloads[0]!.uid });
  expect(idle?.assumedImages).toEqual([shop]);

  const saved = await save(shop, { calls: { cart: 'optional' }, fields: { memory: '３００ Mi' } });
  expect(saved.calls[0]).toMatchObject({ key: 'cart', value: 'optional', guess: 'required' });
  expect(saved.fields.memory).toMatchObject({ value: '300Mi', setBy: 'description' });
  const guessed = await card(shop, { calls: { cart: '' }, fields: { memory: '' } });
  expect(guessed.input).not.toHaveProperty('text');

  await director.undo();
  await wait();
  expect((await card(shop)).calls[0]?.value).toBe('');
});

test('saving keeps other fields and tags, and replaces only the changed option of standin', async () => {
  const { director, run, card, save } = await openSession();
  const other = '# Kept.\nimage: jane/other\nbase: stand-in\n';
  const text = `image: jane/shop\nbase: stand-in\nports: [81]\nsigterm: finish\ntags:\n  "1": {requestCpu: 2ms}\n  "2": {memory: 1Gi}\n`;
  await director.act({ type: 'file', path: 'kubarium-images.yaml', text: `${other}---\n${text}` });
  await run(`standin -f kubarium-images.yaml; standin ${shop} --memory 50Mi --not-ready --crash`);
  expect(await card(shop)).toMatchObject({
    hasReport: false,
    otherFields: ['ports'],
    options: ['--crash-after=3s'],
    fields: {
      memory: { value: '50Mi', setBy: 'option' },
      requestCpu: { value: '2ms', setBy: 'tag' },
      sigterm: { value: 'finish', setBy: 'description' },
      startTime: { value: '' },
    },
  });
  const wrong = await card(shop, { fields: { memory: '300', startTime: '1 2', requestCpu: '7' } });
  expect(wrong.invalidFields).toEqual(['memory', 'startTime']);

  const saved = await save(shop, { fields: { memory: '80Mi', requestCpu: '7', startTime: '20' } });
  expect(saved.fields).toMatchObject({
    memory: { value: '80Mi', setBy: 'description' },
    readiness: { value: 'never', setBy: 'option' },
    requestCpu: { value: '7ms', setBy: 'tag' },
    startTime: { value: '20s' },
  });
  expect(saved.yaml).toMatch(/ports:\s+- 81.*finish.*memory: 1Gi/s);
  expect((await card('jane/shop:2')).fields.requestCpu.value).toBe('');
  const file = await director.descriptionsFile(shop, { fields: {}, calls: {} });
  expect(file).toBe(`${other}---\n${saved.yaml}`);

  const { input } = await card(shop, { fields: { startTime: '9s' } });
  await run(assumptionsCommand(input as Parameters<typeof assumptionsCommand>[0]));
  expect((await card(shop)).fields.startTime.value).toBe('9s');
});

test('a built stand-in lists its skipped steps, and a tagged copy keeps its corrections', async () => {
  const { director, run, save } = await openSession();
  const text = 'FROM golang:1.24\nRUN go build -o /app .\nCMD ["/app"]\n';
  await director.act({ type: 'file', path: 'app/Dockerfile', text });
  await run('standin --builds; docker build -t app:1 app; docker tag app:1 jane/app:1', 30_000);
  const built = await save('app:1', { fields: { memory: '40Mi' } });
  expect(built.skippedSteps.join()).toContain('go build');
  const copy = await save('jane/app:1', { fields: { startTime: '3s' } });
  expect(copy).toMatchObject({ kind: 'stand-in', fields: { memory: { value: '40Mi' } } });
});

test('the card tells stand-ins from other images, and saving creates a missing one', async () => {
  const { director, run, card, save } = await openSession();
  await run(`echo '{image: jane/full, ports: [80], pages: [{body: ok}]}' | standin -f -`);
  const images = ['jane/full:1', 'nginx', 'ngnix', shop];
  const cards = await Promise.all(images.map((image) => card(image)));
  expect(cards.map(({ kind }) => kind)).toEqual(['described', 'program', 'misspelt', 'missing']);
  expect(cards[0]?.yaml).toContain('body: ok');
  expect(await card('Not an image')).toBeUndefined();

  expect((await save(shop, { fields: { memory: '9Mi' } })).kind).toBe('stand-in');
  expect((await save(shop, { fields: { memory: '' } })).kind).toBe('stand-in');

  await director.act({ type: 'assumptions', image: 'jane/full', text: 'image: [' });
  await run('true');
  expect((await card('jane/full:1')).kind).toBe('described');
  expect(isInput({ type: 'assumptions', image: 'No name' })).toBe(false);
});
