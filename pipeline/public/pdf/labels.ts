// The label on the parts of a public PDF that are painted out.
import { settingsByCode } from '#languages/compiled/settings.ts';

export const omissionLabel = (language: string): string =>
  settingsByCode.find(({ code }) => code === language)?.omissionLabel ?? 'Omitted';
