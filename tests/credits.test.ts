/** Each project that a comment cites is credited in NOTICE. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The ways to cite a project. The group is its name. */
const citations = [
  /\b(?:github\.com\/[\w-]+|gopkg\.in\/[\w-]+|sigs\.k8s\.io|golang\.org\/x)\/([\w-]+)/g,
  // OWNER/NAME, unless it is a folder of the project that the code around it imitates.
  /\b(?:[Ff]ollows|Upstream:|of) (?!(?:apis?|apps|client|client-go|cmd|internal|pkg|plugins?|registry|server|src)\/)[A-Za-z][\w-]+\/(?!v\d)([\w-]+)(?![\w/-]|\.\w)/g,
  /(?<![\w/-])(go-(?!template)[a-z]{3,})(?![\w-]|\.\w)/g,
];

function citedIn(source: string): string[] {
  const comments = source.match(/(?<=^ *(?:\/\*\*|\*|\/\/)) .*/gm)?.join('') ?? '';
  return citations.flatMap((pattern) => Array.from(comments.matchAll(pattern), ([, name]) => name));
}

test.each([
  ['/** See https://github.com/ann/one. */', ['one']],
  ['/**\n * Follows\n * ann/two pkg/a.go, and go-three.\n */', ['two', 'go-three']],
  ['// Upstream: pkg/kubelet, in go-time.ts.\nconst url = "github.com/ann/one";', []],
])('finds the citations in %j', (source, names) => {
  expect(citedIn(source)).toEqual(names);
});

test('NOTICE has the address of each cited project', () => {
  const credited = new Set(readFileSync('NOTICE', 'utf8').match(/(?<=https:\/\/\S+\/)[\w-]+/g));
  const missing = readdirSync('src', { recursive: true })
    .filter((file) => /\.(ts|svelte)$/.test(file))
    .flatMap((file) =>
      citedIn(readFileSync(`src/${file}`, 'utf8'))
        .filter((name) => !credited.has(name))
        .map((name) => `${file}: ${name}`),
    );
  expect(missing).toEqual([]);
});
