// Collections that happen while functions are running or waiting.
function makeGarbage(size) {
  const cycle = { data: new ArrayBuffer(size), count: arguments.length };
  cycle.self = cycle;
  return { count: cycle.count };
}

const readers = [];
async function waitForever(name) {
  const state = { name, list: [1, 2] };
  readers.push(() => state);
  const never = new Promise(() => {});
  await never;
}
function* pause(owner) {
  const state = { name: 'generator', owner };
  readers.push(() => state.name);
  yield;
}

void waitForever('async');
let owner = {};
owner.generator = pause(owner);
owner.generator.next();
owner = undefined;

setTimeout(() => {
  for (let round = 0; round < 100; round++) makeGarbage(3e5);
  console.log(readers.map((read) => read()));
});
