// What the routes that send a spreadsheet share.
import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod';
import { typedText } from '#catalogue/browse/parameters.ts';
import { isLocale } from '#exports/csv/csv.ts';

export const downloadQuery = z.strictObject({
  locale: typedText
    .refine(isLocale, 'must be a language code such as da or en-GB')
    .optional()
    .describe('of the spreadsheet: `da` gives semicolons and decimal commas. Default: the first in Accept-Language'),
});

export const spreadsheetTypes = {
  csv: 'text/csv',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
} as const;

export function localeOf(request: FastifyRequest, given: string | undefined): string {
  const [preferred = ''] = (request.headers['accept-language'] ?? '').split(/[,;]/);
  return given ?? preferred.trim();
}

export function asDownload(reply: FastifyReply, name: string, format: keyof typeof spreadsheetTypes): FastifyReply {
  return reply
    .header('content-disposition', `attachment; filename="minutebook-${name}.${format}"`)
    .header('vary', 'accept-language')
    .type(format === 'csv' ? `${spreadsheetTypes.csv}; charset=utf-8` : spreadsheetTypes[format]);
}
