process.once('unhandledRejection', (reason) => console.log('unhandled', reason));
const late = Promise.reject(1);
process.nextTick(() => late.catch(() => console.log('handled in time')));
Promise.reject(2);
setTimeout(async () => {
  throw new Error('fatal');
}, 1);
setTimeout(console.log, 5000, 'not reached');
