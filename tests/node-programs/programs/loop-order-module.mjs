process.nextTick(console.log, 'tick');
queueMicrotask(() => console.log('microtask'));
console.log(await new Promise((resolve) => setTimeout(resolve, 1, 'awaited')));
