import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { collectErrors, consoleText, openHeld, run } from './page.ts';

const kubeadm = 'ssh control-plane sudo kubeadm token create --print-join-command';

test('a program is fetched on first use, in at most 150 kB, and only once', async ({
  page,
  context,
}) => {
  const files: string[] = [];
  context.on('request', (request) => {
    if (request.url().includes('/chunk-')) files.push(basename(request.url()));
  });
  const errors = collectErrors(page);
  await openHeld(page);
  expect(files.join()).not.toContain('kubeadm');
  await run(page, kubeadm);
  await expect.poll(() => consoleText(page)).toContain('kubeadm join');
  expect(files.join()).toContain('chunk-programs.kubeadm');
  const sizes = files.map((file) => gzipSync(readFileSync(`dist/assets/${file}`)).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(150_000);
  await run(page, kubeadm);
  expect(new Set(files).size).toBe(files.length);
  expect(errors).toEqual([]);
});
