// Supplies the S3 client with the temporary credentials of an AWS role, and renews them before they expire.
import { IamAwsProvider } from 'minio';
import { Credentials } from 'minio/dist/esm/Credentials.mjs';
import type { S3Role } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { s3Limits } from './limits.ts';

interface Identity {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
  readonly expiration?: Date;
}

/** Only the chosen source is contacted: there is no fallback to the instance metadata service. */
async function fetchIdentity(role: S3Role, region: string): Promise<Identity> {
  const options = { timeout: s3Limits.credentialTimeout, maxRetries: 0 };
  if (role === 'instance') return (await import('@smithy/credential-provider-imds')).fromInstanceMetadata(options)();
  if (role === 'container') return (await import('@aws-sdk/credential-provider-http')).fromHttp(options)();
  const { fromTokenFile } = await import('@aws-sdk/credential-provider-web-identity');
  const requestHandler = { requestTimeout: options.timeout, throwOnRequestTimeout: true };
  const endpoint = process.env.AWS_ENDPOINT_URL_STS;
  // The defaults mode `auto` would query the instance metadata service.
  return fromTokenFile({
    clientConfig: { region, ...(endpoint && { endpoint }), defaultsMode: 'standard', requestHandler },
  })();
}

/** Replaces the lookup of minio's provider, which reads `AccessKeyID` where AWS sends `AccessKeyId` and has no timeout. */
export class RoleCredentials extends IamAwsProvider {
  readonly #role: S3Role;
  readonly #region: string;
  #identity: Identity | null = null;
  #renewAt = 0;
  #renewal: Promise<Identity> | null = null;

  constructor(role: S3Role, region: string) {
    super({});
    this.#role = role;
    this.#region = region;
  }

  override async getCredentials(): Promise<Credentials> {
    const { accessKeyId, secretAccessKey, sessionToken = '' } = await this.#current();
    return new Credentials({ accessKey: accessKeyId, secretKey: secretAccessKey, sessionToken });
  }

  async #current(): Promise<Identity> {
    if (this.#identity !== null && Date.now() < this.#renewAt) return this.#identity;
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = null;
    });
    return this.#renewal;
  }

  /** Renews at half of the remaining lifetime, so an outage of the source is harmless until the credentials expire. */
  async #renew(): Promise<Identity> {
    this.#identity = await fetchIdentity(this.#role, this.#region).catch((error: unknown) => {
      if (this.#identity !== null && lifetimeOf(this.#identity) > 0) return this.#identity;
      const reason = error instanceof Error ? error.message.replaceAll('\n', ' ') : 'unknown error';
      throw new MinutebookError(
        'store_unavailable',
        `Fetching the ${this.#role} role's credentials failed (${reason}).`,
      );
    });
    this.#renewAt = Date.now() + lifetimeOf(this.#identity) / 2;
    return this.#identity;
  }
}

function lifetimeOf({ expiration }: Identity): number {
  return (expiration?.getTime() ?? Number.POSITIVE_INFINITY) - Date.now();
}
