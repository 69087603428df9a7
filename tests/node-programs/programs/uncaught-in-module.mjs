process.once('uncaughtException', (error) => console.log(error.message));
setTimeout(() => {
  console.log('reported once');
  throw new Error('second');
}, 1);
throw new Error('first');
