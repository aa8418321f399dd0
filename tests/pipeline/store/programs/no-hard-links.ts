// Preload that makes `link` fail as it does on exFAT. With KILL_AT_RENAME=n, the process dies before its nth rename.
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';

const { rename } = fs;
let renames = 0;

fs.link = async () => {
  throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
};
fs.rename = (from, to) => {
  renames += 1;
  if (renames === Number(process.env.KILL_AT_RENAME)) process.kill(process.pid, 'SIGKILL');
  return rename(from, to);
};
syncBuiltinESMExports();
