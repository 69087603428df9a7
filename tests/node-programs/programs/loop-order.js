setTimeout(() => {
  setTimeout(() => console.log('timeout'));
  setImmediate(() => {
    console.log('immediate 1');
    process.nextTick(console.log, 'between');
  });
  setImmediate(console.log, 'immediate 2');
});
Promise.resolve().then(() => process.nextTick(console.log, 'tick of a microtask'));
queueMicrotask(() => console.log('microtask'));
process.nextTick(() => process.nextTick(console.log, 'nested tick'));
console.log('main');
