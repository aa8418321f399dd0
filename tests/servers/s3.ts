// Starts a private S3 server, MinIO, SeaweedFS or Versity, for a test.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import type { S3Service } from '#pipeline/system/config/services.ts';
import { freePort, type Program, requireProgram, type Server, startServer } from './program.ts';

export interface S3Server extends Server {
  readonly service: Extract<S3Service, { accessKey: string }>;
  /** What a process needs in its environment to find it. */
  readonly environment: Readonly<Record<string, string>>;
  /** Where it keeps its objects. */
  readonly folder: string;
}

export type S3Vendor = 'minio' | 'seaweedfs' | 'versity';

const accessKey = 'tests-only';
const secretKey = 'not-a-secret-of-anyone';

/** Starts a server; the caller removes its folder. */
export async function startS3(vendor: S3Vendor): Promise<S3Server> {
  const port = await freePort();
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), `minutebook-${vendor}-`));
  const endpoint = `http://127.0.0.1:${port}`;
  const server = await startServer(await programs[vendor](port, folder));
  const service = { endpoint: new URL(endpoint), accessKey, secretKey, region: 'us-east-1' };
  await isReady(service);
  const environment = {
    MINUTEBOOK_S3_ENDPOINT: endpoint,
    MINUTEBOOK_S3_ACCESS_KEY: accessKey,
    MINUTEBOOK_S3_SECRET_KEY: secretKey,
  };
  return {
    ...server,
    get process() {
      return server.process;
    },
    service,
    environment,
    folder,
  };
}

async function minio(port: number, folder: string): Promise<Program> {
  return {
    file: requireProgram('minio'),
    port,
    args: ['server', '--quiet', '--address', `127.0.0.1:${port}`, folder],
    env: {
      MINIO_ROOT_USER: accessKey,
      MINIO_ROOT_PASSWORD: secretKey,
      MINIO_KMS_SECRET_KEY: `tests:${Buffer.alloc(32).toString('base64')}`,
      MINIO_BROWSER: 'off',
      MINIO_UPDATE: 'off',
      MINIO_CALLHOME_ENABLE: 'off',
    },
  };
}

/** One process runs four services, each with an HTTP and a gRPC port. `-ip` is the address they advertise to each other. */
async function seaweedfs(port: number, folder: string): Promise<Program> {
  const args = ['server', `-dir=${folder}`, '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false'];
  args.push('-master.peers=none', '-master.volumeSizeLimitMB=256', '-volume.max=100', '-volume.minFreeSpace=100MiB');
  args.push('-s3', `-s3.port=${port}`, `-s3.port.grpc=${await freePort()}`, '-s3.port.iceberg=0');
  for (const service of ['master', 'volume', 'filer'])
    args.push(`-${service}.port=${await freePort()}`, `-${service}.port.grpc=${await freePort()}`);
  return {
    file: requireProgram('weed'),
    port,
    args,
    env: { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secretKey },
  };
}

/** With the options of compose.yaml. */
async function versity(port: number, folder: string): Promise<Program> {
  return {
    file: requireProgram('versitygw'),
    port,
    args: ['--port', `127.0.0.1:${port}`, '--health', '/health', '--keep-alive', '--quiet', 'posix', folder],
    env: { ROOT_ACCESS_KEY: accessKey, ROOT_SECRET_KEY: secretKey },
  };
}

const programs = { minio, seaweedfs, versity };

/** A server takes connections before it can do anything. */
async function isReady(service: S3Service): Promise<void> {
  for (let tries = 0; tries < 100; tries += 1) {
    const opened = await openS3Store('s3://ready', service, { create: true }).catch(() => null);
    if (opened !== null) return;
    await sleep(100);
  }
  throw new Error('The S3 server does not get ready.');
}
