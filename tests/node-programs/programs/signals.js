const alive = setInterval(() => {}, 1000);
process.on('SIGHUP', (name) => console.log(name, process.kill(process.pid)));
process.once('SIGTERM', (...args) => {
  console.log(args);
  clearInterval(alive);
});
process.kill(process.pid, 'SIGHUP');
