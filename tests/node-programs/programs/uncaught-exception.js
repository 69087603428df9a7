process.once('uncaughtException', (error, origin) => console.log(error.message, origin));
process.on('exit', console.log);
setTimeout(() => null.name, 1);
throw new Error('survived');
