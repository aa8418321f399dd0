import { expect, it } from 'vitest';
import { testRequest, withImages } from '#assist/reading/request.ts';
import { settings } from './samples.ts';

it('sends a schema with no more unions than Claude takes', async () => {
  const { response_format: format } = await withImages(testRequest(settings));
  const unions = JSON.stringify(format).match(/"anyOf":|"type":\[/g) ?? [];
  expect(unions.length).toBeGreaterThan(0);
  expect(unions.length).toBeLessThanOrEqual(16);
});
