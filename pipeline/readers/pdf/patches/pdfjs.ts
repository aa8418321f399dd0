// Loads the pdf.js parser alone and exposes its internal classes.
//
// The public API cannot skip images, limit decompression or continue after a syntax error. To upgrade pdf.js, compare
// each patched method with the new source, and run `.ci/run` and the lanes `formats` and `ocr`. Only the reading and
// hostile-PDF tests detect a renamed method.
//
// pdf.js comes in two halves that talk over a message channel: a worker that parses, and a display that draws on a
// canvas. We only need the parser, and we need it to leave images alone: decoding them takes as long as everything
// else together and is where bombs sit. So the parser's own classes are made reachable: one export line is added to
// its source as it is loaded. The version is pinned, and a test holds the names. What is changed in these classes
// stands in `stream-limits.ts`, `skip-images.ts` and `error-recovery.ts`.
import { registerHooks } from 'node:module';

/** Names of the parser that we use, all listed in `pdfjs-core.d.ts`. */
const names = [
  'BaseStream',
  'DecodeStream',
  'Dict',
  'EvaluatorPreprocessor',
  'FormatError',
  'getGlyphsUnicode',
  'IdentityToUnicodeMap',
  'InvalidPDFException',
  'Lexer',
  'LocalPdfManager',
  'lookupCmap',
  'Name',
  'OperatorList',
  'OPS',
  'PartialEvaluator',
  'PasswordException',
  'PDFImage',
  'Ref',
  'RenderingIntentFlag',
  'setVerbosityLevel',
  'TranslatedFont',
  'WorkerTask',
  'XRefParseException',
];

const parserFile = '/pdfjs-dist/legacy/build/pdf.worker.mjs';

/** Of the properties of marked content, pdf.js passes on only this one. ActualText is added as the next operand. */
const markedContentId = 'args = [args[0].name, args[1] instanceof Dict ? args[1].get("MCID") : null';
const actualText = `((text) => typeof text === "string" ? stringToPDFString(text) : null)(
  (args[1] instanceof Name ? resources.get("Properties")?.get?.(args[1].name) : args[1])?.get?.("ActualText"))`;

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!url.endsWith(parserFile)) return loaded;
    const source = String(loaded.source)
      // This test for a polyfill, which Node.js does not need, would load its whole HTTP client.
      .replace('typeof Response.prototype.bytes !== "function"', 'false')
      .replace(markedContentId, `$&, ${actualText}`);
    return { ...loaded, source: `${source}\nexport { ${names.join(', ')} };` };
  },
});

export const core = await import('pdfjs-dist/legacy/build/pdf.worker.mjs');

const quiet = 0;
core.setVerbosityLevel(quiet);
