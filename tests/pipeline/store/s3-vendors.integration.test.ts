// The S3 servers besides MinIO.
import { describe } from 'vitest';
import { testVendor } from './s3-vendor.ts';

describe.each(['seaweedfs', 'versity'] as const)('S3 on %s', testVendor);
