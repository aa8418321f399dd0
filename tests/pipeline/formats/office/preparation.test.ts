// What happens to a Word or OpenDocument file before and after LibreOffice. None of it needs LibreOffice.
import { hash } from 'node:crypto';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it, vi } from 'vitest';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { libreOfficePlaces } from '#pipeline/readers/formats/office/installed.ts';
import { wordFormatOf } from '#pipeline/readers/formats/office/word-format.ts';
import { cleaned } from '#pipeline/readers/formats/sandboxed/office/converted.ts';
import { coverOf } from '#pipeline/readers/formats/sandboxed/office/cover.ts';
import { withoutHiddenText } from '#pipeline/readers/formats/sandboxed/office/open-document.ts';
import { textPdf } from '#pipeline/readers/formats/sandboxed/text-pdf.ts';
import { rowMatcher } from '#pipeline/stages/edits/metadata/matching.ts';
import { docx, paragraph, run } from '../documents.ts';
import { folderWith } from '../folder.ts';
import { hidingCases, lockedDoc, lockedOdt, markedWords, odt, sample } from './samples.ts';

const word = docx(paragraph(run('The bench will be repaired.')));
const partOf = (zip: Uint8Array, name: string) => Buffer.from(unzipSync(zip)[name] ?? []).toString();

it.each<[string, string | Uint8Array, string | null]>([
  ['a.DOC', sample('doc'), 'doc'],
  ['a.doc', sample('rtf'), 'rtf'],
  ['a.doc', sample('odt'), 'odt'],
  ['a.doc', word, 'docx'],
  ['a.docm', word, 'docx'],
  ['a.doc', '\uFEFF\r\n<html xmlns:w="word"><p>Minutes', 'html'],
  ['a.doc', Buffer.from('\uFEFF<html><p>Minutes', 'utf16le'), 'html'],
  ['a.doc', 'Minutes of the Board\r\n\f', 'txt'],
  ['a.doc', 'MIME-Version: 1.0\r\n\r\nMinutes', 'doc'],
  ['a.rtf', 'rtf1 Minutes {\\v hidden}', 'doc'],
  ['a.docx', sample('doc'), 'doc'],
  ['a.docx', word, null],
  ['MINUTES.MAY', sample('doc'), 'doc'],
  ['Minutes 4.5', sample('rtf'), 'rtf'],
  ['Minutes', 'Minutes of the Board', null],
  ['a.txt', sample('rtf'), null],
  ['old/~$a.doc', 'Clerk', null],
  ['a.wbk', sample('doc'), null],
  ['a.msg', sample('doc'), null],
])('recognises %s by its content (%#)', (name, content, format) => {
  expect(wordFormatOf(name, Buffer.from(content).subarray(0, 8_192))).toBe(format);
});

it.each<[NodeJS.Platform, NodeJS.ProcessEnv, string]>([
  ['linux', { PATH: '.:/usr/bin' }, '/usr/bin/soffice'],
  ['darwin', { PATH: '/usr/bin' }, '/Applications/LibreOffice.app/Contents/MacOS/soffice'],
  ['win32', { ProgramFiles: 'D:\\Programme' }, 'D:\\Programme\\LibreOffice\\program\\soffice.exe'],
  ['win32', { PATH: 'E:\\Office;C:\\Windows' }, 'E:\\Office\\soffice.exe'],
  ['linux', { PATH: '/usr/bin', MINUTEBOOK_LIBREOFFICE: '/srv/soffice' }, '/srv/soffice'],
])('looks for LibreOffice on %s (%#)', (platform, env, first) => {
  expect(libreOfficePlaces({ platform, env })[0]).toBe(first);
});

it('gives a file an id that depends on its bytes alone', () => {
  const file = path.join(folderWith({ 'a.rtf': '{\\rtf1 Minutes\\par}' }), 'a.rtf');
  const cover = coverOf(Buffer.from(file), 'rtf');
  expect(hash('sha256', textPdf(cover.pages, [cover]))).toBe(
    'be3c8af41355de2efddf672de7f4016b00ae6ba4234aca6621aee997caa7be4a',
  );
});

it.each(Object.entries(hidingCases))('takes out of an ODT file what is not shown: %s', (_, body) => {
  const content = partOf(withoutHiddenText(odt(body)).bytes(), 'content.xml');
  expect(markedWords(content, 'Secret')).toEqual([]);
  expect(markedWords(content, 'Shown')).toEqual(markedWords(body, 'Shown'));
});

const mark = (type: string, more = '') => `<w:r><w:fldChar w:fldCharType="${type}" ${more}/></w:r>`;
const field = (code: string, result: string, more = '') =>
  `${mark('begin', more)}<w:r><w:instrText> ${code} </w:instrText></w:r>${mark('separate')}${result}${mark('end')}`;

it.each([
  field('DATE \\@"d MMMM yyyy"', run('Secretdate')) + run('Shownafter'),
  field('TIME', run('Secrettime')) + field('FILENAME \\p', run('Secretpath')),
  field('DATE', run('Shownlocked 4.5.2004'), 'w:fldLock="true"'),
  field('DATE', run('Secrettoday 3.9.2030'), 'w:fldLock="true"') +
    field('TIME', run('Secretnow 10:15'), 'w:fldLock="true"'),
  field('IF 1', run('Shownouter') + field('SAVEDATE', run('Secretinner')) + run('Shownrest')),
  `<w:fldSimple w:instr="PRINTDATE">${run('Secretsimple')}</w:fldSimple>${field('TITLE', run('Showntitle'))}`,
])('takes the fields that LibreOffice sets out of a conversion (%#)', (runs) => {
  const content = partOf(
    cleaned(Buffer.from(docx(paragraph(runs))), Date.parse('2030-09-03T10:15Z')),
    'word/document.xml',
  );
  expect(markedWords(content, 'Secret')).toEqual([]);
  expect(markedWords(content, 'Shown')).toEqual(markedWords(runs, 'Shown'));
});

it.each<[string, string | Uint8Array, string, string]>([
  ['a.doc', sample('doc'), 'not_pdf', 'needs LibreOffice'],
  ['a.doc', lockedDoc(), 'encrypted', 'only with a password'],
  ['a.odt', lockedOdt, 'encrypted', 'only with a password'],
  ['a.doc', '', 'not_pdf', 'it is empty'],
  ['a.doc', Buffer.alloc(600), 'not_pdf', 'damaged, or not a Word document'],
  ['a.odt', odt('<text:p>'), 'not_pdf', 'it is damaged'],
  ['a.eml', 'Subject: Minutes\r\n\r\nSee the file.', 'not_pdf', 'save its attachments'],
])('says why %s is not read (%#)', async (name, content, code, message) => {
  vi.stubEnv('MINUTEBOOK_LIBREOFFICE', 'none');
  const { sources } = await listSources([path.join(folderWith({ [name]: content }), name)], null);
  await expect(Array.fromAsync(sources, (source) => openSource(source, { maxBytes: 1e7 }))).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message),
  });
});

it('joins the same texts as without the Word files beside them', async () => {
  const folder = folderWith({ '1.docx': word, '2.docx': word, '3.doc': word, '4.doc': sample('doc') });
  const { sources } = await listSources([folder], null, { textFiles: true, joinPages: true });
  expect(sources.map(({ name, pages }) => pages?.length ?? name)).toEqual([2, '3.doc', '4.doc']);
});

it('gives a row without an extension to the PDF, and its restriction to the Word original too', () => {
  const row = { file: 'may', place: 'row 2', values: { body: 'Board', restricted: true } } as const;
  const pdf = { path: 'may.pdf', relative: 'may.pdf' };
  const original = { path: 'may.doc', relative: 'may.doc', isOptional: true } as const;
  const matched = rowMatcher([[row]], (warning) => expect.unreachable(warning)).match([original, pdf]);
  expect([matched.get(pdf), matched.get(original)]).toEqual([row.values, { restricted: true }]);
});
