class Pod {
  name = 'web';
}
const loop = { deep: { a: { b: { c: 1 } } } };
loop.self = loop;
console.log('%s has %d %j', 'a', 2, { b: 1 }, new Pod(), Pod, loop, [
  -0,
  1n,
  Symbol('s'),
  () => {},
]);
console.log(
  new Set([1]),
  new Date(0),
  /a/g,
  Promise.resolve({ a: 1 }),
  new Promise(() => {}),
  new Uint8Array(2),
);
console.group('group');
console.count();
console.table([{ name: 'a', ready: true }, { name: 'b' }]);
console.groupEnd();
console.dir(loop.deep, { depth: 0 });
